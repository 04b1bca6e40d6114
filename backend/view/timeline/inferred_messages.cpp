// SPDX-License-Identifier: GPL-3.0-or-later
// The untraced messages of a payment that its log records prove. A message whose arrival they do not prove is left out.
#include <algorithm>

#include "engine/commit/declared.h"
#include "view/timeline/timeline_parts.h"

namespace indoubt::view {

namespace {

class MessageInference {
  public:
    explicit MessageInference(TimelineModel& model) : m_model(model), m_protocol(commit::declared_of(protocol_name())) {}

    void run() {
        for (int lane = 0; lane < std::ssize(m_model.lanes); ++lane) {
            if (node_of(lane) == m_model.xid.coordinator) continue;
            add_prepare(lane);
            add_votes(lane);
            add_decision(lane);
        }
    }

  private:
    using Kind = events::RecordKind;
    using Message = events::MessageKind;
    static constexpr int coordinator = 0;  // its lane

    NodeId node_of(int lane) const { return m_model.lanes.at(static_cast<std::size_t>(lane)).node; }
    const events::Record& record(const TimelineWrite& write) const {
        return *m_model.events.at(static_cast<std::size_t>(write.append)).record();
    }

    // The model names the protocol only once a record is known to be durable.
    std::string protocol_name() const {
        for (const TimelineWrite& write : m_model.writes)
            if (record(write).kind == Kind::begin || record(write).kind == Kind::prepared) return record(write).protocol.name;
        return m_model.protocol.name;
    }

    const TimelineWrite* find(int lane, Kind kind) const {
        const auto found = std::ranges::find_if(
            m_model.writes, [&](const TimelineWrite& write) { return write.lane == lane && record(write).kind == kind; });
        return found == m_model.writes.end() ? nullptr : &*found;
    }

    void add(Message kind, const TimelineWrite* sender, const TimelineWrite* recipient) {
        if (sender == nullptr || recipient == nullptr || sender->append >= recipient->append || sender->lane == recipient->lane) return;
        const auto is_traced = [&](const TimelineMessage& one) {
            return one.kind == kind && one.from == sender->lane && one.to == recipient->lane && one.sent >= 0;
        };
        if (std::ranges::any_of(m_model.messages, is_traced)) return;
        // A node sends only after its forced write has reached the disk.
        const bool synced = sender->forced && sender->durable >= 0 && sender->durable < recipient->append;
        m_model.inferred.push_back({kind, sender->lane, recipient->lane, synced ? sender->durable : sender->append, recipient->append});
    }

    // A participant also refuses on the request of a peer or an operator, and a coordinator has its own reasons to abort.
    static bool answers_prepare(events::Refusal refusal) {
        using enum events::Refusal;
        return refusal != none && refusal != asked_to_refuse && refusal != operator_order && refusal != terminated && refusal != timeout &&
               refusal != coordinator_restart && refusal != deposed;
    }
    const TimelineWrite* refusal_at(int lane) const {
        const TimelineWrite* refused = find(lane, Kind::refused);
        return refused != nullptr && answers_prepare(record(*refused).refusal) ? refused : nullptr;
    }

    void add_prepare(int lane) {
        const TimelineWrite* prepared = find(lane, Kind::prepared);
        add(Message::prepare, find(coordinator, Kind::begin), prepared != nullptr ? prepared : refusal_at(lane));
    }

    void add_votes(int lane) {
        if (m_protocol.acceptors) return add_accepted_votes(lane);
        const TimelineWrite* decision = find(coordinator, Kind::decision);
        const bool commits = decision != nullptr && record(*decision).outcome == Outcome::commit;
        const TimelineWrite* pre_committed = find(coordinator, Kind::pre_committed);
        add(Message::vote_yes, find(lane, Kind::prepared), pre_committed != nullptr ? pre_committed : commits ? decision : nullptr);
        if (!may_have_terminated()) add(Message::pre_commit, pre_committed, find(lane, Kind::pre_committed));
        if (decision == nullptr || commits || m_protocol.keepers != commit::Keepers::coordinator) return;
        // An ABORT repeats the reason of the first NO that arrived.
        const auto has_its_reason = [&](const TimelineWrite& write) {
            return record(write).kind == Kind::refused && record(write).refusal == record(*decision).refusal;
        };
        const TimelineWrite* refused = refusal_at(lane);
        if (refused != nullptr && has_its_reason(*refused) && std::ranges::count_if(m_model.writes, has_its_reason) == 1)
            add(Message::vote_no, refused, decision);
    }

    // In Paxos Commit, a vote goes to each acceptor, and only the participant itself proposes in ballot 0.
    void add_accepted_votes(int lane) {
        const events::InstanceVote own{node_of(lane), Vote::yes, 0};
        for (const TimelineWrite& write : m_model.writes) {
            const events::Record& accepted = record(write);
            if (accepted.kind == Kind::accepted && accepted.agreement && std::ranges::count(accepted.agreement->votes, own) > 0)
                add(Message::vote_yes, find(lane, Kind::prepared), &write);
        }
    }

    // In the termination protocol of three-phase commit, the branches send each other PRE-COMMIT. Only E3PC leaves a record of that.
    bool may_have_terminated() const {
        return m_protocol.termination != commit::Declared::elected ||
               std::ranges::any_of(m_model.writes, [this](const TimelineWrite& write) {
                   const events::Record& one = record(write);
                   return one.kind == Kind::elected || (one.agreement && one.agreement->ballot > 1);
               });
    }

    // Another acceptor has led the payment, and may have collected its ACKs.
    bool was_taken_over() const {
        return m_protocol.acceptors && std::ranges::any_of(m_model.writes, [this](const TimelineWrite& write) {
                   const events::Record& one = record(write);
                   return one.kind == Kind::promised || (one.kind == Kind::decision && one.coordinator && write.lane != coordinator);
               });
    }

    // A branch's decision record names the node that told it, which may be a peer.
    void add_decision(int lane) {
        const TimelineWrite* applied = find(lane, Kind::decision);
        const auto is_by_operator = [this](const TimelineWrite& write) { return record(write).order != nullptr; };
        if (applied == nullptr || find(lane, Kind::prepared) == nullptr || std::ranges::any_of(m_model.writes, is_by_operator)) return;
        const bool commits = record(*applied).outcome == Outcome::commit;
        const TimelineWrite* decision = find(m_model.lane_index(record(*applied).node), Kind::decision);
        const bool counts_acceptances = m_protocol.acceptors && m_protocol.delays == 3;  // Faster Paxos Commit saves the COMMIT.
        if (decision != nullptr && record(*decision).coordinator && !counts_acceptances)
            add(commits ? Message::commit : Message::abort, decision, applied);
        if (commits && m_protocol.acks_commit && !was_taken_over()) add(Message::ack, applied, find(coordinator, Kind::end));
    }

    TimelineModel& m_model;
    const commit::Declared& m_protocol;
};

}  // namespace

void infer_messages(TimelineModel& model) { MessageInference(model).run(); }

}  // namespace indoubt::view
