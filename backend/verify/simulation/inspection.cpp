// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/inspection.h"

#include <algorithm>

#include "engine/commit/etcd/store.h"
#include "engine/commit/raft/group.h"
#include "verify/simulation/node_states.h"

namespace indoubt::simulation {

namespace {

using events::EventKind;
using events::MessageKind;
using events::RecordKind;

Text entry_text(const events::LogEntry& entry) {
    return entry.xid.empty() ? msg("no-op") : base::verbatim(entry.end ? "END" : events::word(entry.outcome));
}

Text votes_text(const std::vector<events::InstanceVote>& votes) {
    std::vector<Text> parts;
    for (const events::InstanceVote& vote : votes) parts.push_back(msg("%1 from %2", events::word(vote.vote), vote.node.name()));
    return base::join(parts);
}

Text record_text(const events::Record& record) {
    Text name = base::verbatim(record_word(record));
    if (!record.agreement) return name;
    const events::Agreement& body = *record.agreement;
    std::vector<Text> parts;
    if (record.kind == RecordKind::raft_term) parts.push_back(msg("term %1", body.ballot));
    if (record.kind == RecordKind::raft_term && !record.node.empty()) parts.push_back(msg("votes for %1", record.node.name()));
    if (record.kind == RecordKind::promised || record.kind == RecordKind::accepted || record.kind == RecordKind::elected)
        parts.push_back(msg("ballot %1", body.ballot));
    if (record.kind == RecordKind::accepted) parts.push_back(votes_text(body.votes));
    if (record.kind == RecordKind::etcd_write && static_cast<MessageKind>(record.low_water) != MessageKind::etcd_append)
        return msg("%1: %2", name, events::word(static_cast<MessageKind>(record.low_water)));
    for (const events::LogEntry& entry : body.entries) parts.push_back(entry_text(entry));
    return parts.empty() ? name : msg("%1: %2", name, base::join(parts));
}

class NodeInspector {
  public:
    NodeInspector(World& world, const NodeStates& states, NodeId node) : m_world(world), m_states(states), m_node(node) {}

    NodeDetails details() {
        // After a crash, new records take the LSNs of those that it erased.
        std::map<std::uint64_t, const Event*> durable;
        for (const Event& event : m_world.trace())
            if (event.node == m_node && event.kind == EventKind::append && event.lsn <= m_world.disk(m_node).durable_lsn())
                durable[event.lsn] = &event;
        for (const auto& [lsn, append] : durable) read_record(*append, true);
        for (const ports::AppendPtr& append : m_world.disk(m_node).queue()) {
            if (!read_record(*append, false)) continue;
            const Text& record = m_details.log.back().text;
            const bool is_copy = m_protocol.decides_elsewhere && append->record()->coordinator &&
                                 append->record()->kind == RecordKind::decision && append->record()->outcome == events::Outcome::commit;
            m_details.erased_by_crash.push_back(is_copy ? msg("The record %1, which is only a copy of the replicated decision", record)
                                                        : msg("The record %1", record));
        }
        if (const runtime::Core* core = m_world.core(m_node)) read_memory(*core);
        return std::move(m_details);
    }

  private:
    Text of_payment(const Xid& xid, const Text& text) const {
        const events::Payment* payment = m_states.payments().size() > 1 ? m_states.payment(xid) : nullptr;
        return payment ? msg("%1 (%2)", text, events::best_reference(*payment)) : text;
    }

    // Returns whether the record is listed.
    bool read_record(const Event& append, bool on_disk) {
        const events::Record& record = *append.record();
        if (record.kind <= RecordKind::account) return false;
        m_details.log.push_back({of_payment(append.xid, record_text(record)), append.durable, on_disk});
        if (on_disk && record.kind == RecordKind::prepared) m_prepared.push_back(append.xid);
        auto& replicated = m_details.replicated;
        if (record.kind == RecordKind::raft_entries) {
            std::uint64_t index = record.agreement->index;
            replicated.erase(replicated.lower_bound({index, {}}), replicated.end());
            for (const events::LogEntry& entry : record.agreement->entries)
                replicated[{index++, {}}] = {of_payment(entry.xid, entry_text(entry)), entry.term, on_disk};
        } else if (record.kind == RecordKind::accepted) {
            for (const events::InstanceVote& vote : record.agreement->votes)
                replicated[{0, of_payment(append.xid, base::verbatim(vote.node.name())).english()}] = {
                    base::verbatim(events::word(vote.vote)), vote.ballot, on_disk};
        }
        return true;
    }

    void read_memory(const runtime::Core& core) {
        if (const auto* group = dynamic_cast<const commit::raft::Group*>(core.instance({}, true)))
            m_details.commit_index = group->committed();
        for (const auto& [xid, payment] : m_states.payments()) {
            if (core.books().holds(xid)) read_locks(core, xid, *payment);
            if (const Text answers = answers_received(core, xid); !answers.empty())
                m_details.erased_by_crash.push_back(of_payment(xid, msg("The answers so far: %1", answers)));
        }
        if (const auto leadership = core.leadership(); leadership.established && leadership.term != 0)
            m_details.erased_by_crash.push_back(msg("Its role as the leader"));
    }

    void read_locks(const runtime::Core& core, const Xid& xid, const events::Payment& payment) {
        const commit::Machine* branch = core.instance(xid, false);
        const bool waits = branch && branch->phase() == commit::Phase::active;
        for (const events::Leg& leg : payment.legs) {
            if (leg.node != m_node || leg.kind == events::LegKind::check) continue;
            const std::string amount = base::text(leg.amount, true);
            m_details.locks.push_back(of_payment(xid, waits                    ? msg("%1: waiting for a lock", leg.account)
                                                      : leg.signed_minor() < 0 ? msg("%1: %2 on hold", leg.account, amount)
                                                                               : msg("%1: %2 to be credited", leg.account, amount)));
        }
        if (std::ranges::count(m_prepared, xid) == 0)
            m_details.erased_by_crash.push_back(of_payment(xid, msg("The locks, because PREPARED is not on disk")));
    }

    // The votes and acknowledgements that this incarnation has counted for a payment that it still coordinates.
    Text answers_received(const runtime::Core& core, const Xid& xid) const {
        if (!core.instance(xid, true)) return {};
        std::vector<Text> answers;
        for (const Event& event : m_world.trace()) {
            if (event.kind != EventKind::receive || event.node != m_node || event.incarnation != core.incarnation() || event.xid != xid)
                continue;
            using enum MessageKind;
            const MessageKind kind = event.message()->kind;
            const bool is_unlogged_vote = (kind == vote_yes || kind == vote_no) && !m_protocol.acceptors;
            const bool counted = is_unlogged_vote || kind == ack || kind == pre_commit_ack || kind == phase_1b || kind == phase_2b;
            Text answer = msg("%1 from %2", events::word(kind), event.message()->from.name());
            if (counted && std::ranges::count(answers, answer) == 0) answers.push_back(std::move(answer));
        }
        return answers.empty() ? Text() : base::join(answers);
    }

    World& m_world;
    const NodeStates& m_states;
    NodeId m_node;
    const commit::Declared& m_protocol = commit::declared_of(m_world.protocol().name);
    NodeDetails m_details;
    std::vector<Xid> m_prepared;  // The branches whose PREPARED record is on disk.
};

}  // namespace

NodeDetails node_details(World& world, const NodeStates& states, NodeId node) { return NodeInspector(world, states, node).details(); }

Text message_word(const events::Message& message) {
    Text word = base::verbatim(events::word(message.kind));
    const bool of_paxos = message.agreement && message.kind >= MessageKind::phase_1a && message.kind <= MessageKind::phase_2b;
    return of_paxos ? msg("%1, %2", word, msg("ballot %1", message.agreement->ballot)) : word;
}

std::string record_word(const events::Record& record) {
    return record.kind == RecordKind::scheduled ? "REQUEST" : record.kind == RecordKind::scheduled_over ? "RESULT" : events::word(record);
}

Text raft_purpose(const events::Message& message) {
    if (!message.agreement) return {};
    const events::Agreement& body = *message.agreement;
    switch (message.kind) {
        case MessageKind::raft_request_vote:
            return body.granted ? msg("pre-vote request") : msg("vote request");
        case MessageKind::raft_vote:
            if (body.attempt == 1) return body.granted ? msg("pre-vote granted") : msg("pre-vote denied");
            return body.granted ? msg("vote granted") : msg("vote denied");
        case MessageKind::raft_append:
            return body.entries.empty() ? msg("heartbeat") : Text();
        case MessageKind::raft_append_reply:
            if (body.attempt == 1) return msg("leader probe");
            return body.granted ? Text() : msg("append rejected");
        default:
            return {};
    }
}

std::vector<Text> message_details(const Event& send) {
    const events::Message& message = *send.message();
    std::vector<Text> lines;
    if (const auto reply = commit::etcd::reply_in(message)) {
        if (reply->head)
            lines.push_back(reply->head->closed ? msg("%1 is fenced", reply->id.coordinator.name())
                                                : msg("%1 is not fenced", reply->id.coordinator.name()));
        if (reply->operation == commit::etcd::Operation::read || reply->operation == commit::etcd::Operation::close)
            lines.push_back(msg("Stored COMMIT decisions: %1", reply->commits.size()));
    } else if (message.kind == MessageKind::peer_answer || message.kind == MessageKind::state_report || message.kind == MessageKind::move) {
        lines.push_back(msg("State: %1", base::term(events::word(message.knowledge))));
    }
    if (const events::Agreement* body = message.agreement.get(); body && !events::is_etcd(message.kind)) {
        const bool of_raft = message.kind >= MessageKind::raft_request_vote && message.kind <= MessageKind::raft_snapshot_reply;
        const bool of_paxos = message.kind >= MessageKind::phase_1a && message.kind <= MessageKind::phase_2b;
        if (of_raft) lines.push_back(msg("term %1", body->ballot));
        if (of_paxos) lines.push_back(msg("ballot %1", body->ballot));
        if (message.kind == MessageKind::raft_append) {
            for (std::size_t i = 0; i < body->entries.size(); ++i)
                lines.push_back(msg("entry %1: %2", body->index + 1 + i, entry_text(body->entries[i])));
            lines.push_back(msg("committed up to %1", body->committed));
        } else if (const Text detail = events::raft_detail(send); !detail.empty()) {
            lines.push_back(detail);
        }
        if (!body->votes.empty()) lines.push_back(votes_text(body->votes));
    }
    if (message.presumed) lines.push_back(msg("The sender has no record of the payment and presumes this outcome."));
    if (message.repeat) lines.push_back(msg("The sender has sent this message before."));
    if (!message.text.empty()) lines.push_back(message.text);
    return lines;
}

}  // namespace indoubt::simulation
