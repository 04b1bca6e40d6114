// SPDX-License-Identifier: GPL-3.0-or-later
// 16. The blocked label is exact: shown iff prepared and no permitted terminator is reachable. The label says which nodes were reachable;
// what they knew and could decide is read from the trace.
#include <algorithm>
#include <set>

#include "base/text.h"
#include "engine/commit/etcd/store.h"
#include "verify/checks/checkers.h"
#include "verify/checks/raft.h"
#include "verify/checks/rules.h"
#include "verify/checks/standing.h"

namespace indoubt::checks {

namespace {

class LabelJudge {
  public:
    LabelJudge(const Trace& trace, const CheckContext& context, const RaftStory& raft, const Story& story, const BlockedLabel& label)
        : m_trace(trace),
          m_context(context),
          m_raft(raft),
          m_story(story),
          m_label(label),
          m_rules(rules_of(story.protocol)),
          m_branch(standing(trace, story, label.branch, label.hlc)) {
        for (const Written& w : story.prepared)
            if (w.node == label.branch) m_prepared = w.record;
    }

    // Empty if the trace is inconclusive, because a write is pending, or because a decision was made and may have been forgotten.
    std::optional<bool> blocked() {
        const bool three_phase = m_rules.termination != Rules::none;
        if (m_branch.forcing && (three_phase || !m_branch.prepared)) return {};
        // An operator action is in progress: the branch waits for the disk, not for the decision.
        if (happened([&](const Event& e) { return e.kind == EventKind::order && e.node == m_label.branch; })) return {};
        const bool ends = by_managers() || (three_phase ? by_termination() : by_peers());
        if (m_hidden) return {};
        return m_branch.prepared && !m_branch.settled && !ends;
    }

  private:
    template <class Fits>
    bool happened(Fits&& fits) const {
        return std::ranges::any_of(m_story.events, [&](Index i) { return m_trace[i].hlc <= m_label.hlc && fits(m_trace[i]); });
    }
    bool answers(NodeId node) const { return std::ranges::count(m_label.answering, node) > 0; }
    bool leads(NodeId leader, NodeId other) const { return std::ranges::count(m_label.pairs, std::pair{leader, other}) > 0; }

    bool by_managers() {
        if (m_rules.acceptors && m_context.managers.size() > 1) return by_acceptors();
        if (m_rules.replicates) return by_replicas();
        if (m_rules.uses_store) return by_store();
        if (!answers(m_story.xid.coordinator)) return false;
        if (m_rules.termination == Rules::none) return true;
        bool pre_committed = false;  // a crash may have lost the record before it was on disk
        for (const Written& w : m_story.stands) {
            if (!w.record->coordinator || w.durable == never || m_trace[w.append].hlc > m_label.hlc) continue;
            const bool on_disk = m_trace[w.durable].hlc <= m_label.hlc;
            pre_committed = pre_committed || on_disk;
            m_hidden = m_hidden || !on_disk;
        }
        // Without a pre-commit, the coordinator can still abort, or answer that it has no record.
        return !pre_committed || goes_on();
    }

    // An acceptor that reaches a majority can take over. One that knew the outcome may have forgotten it since.
    bool by_acceptors() {
        const auto reaches_majority = [&](NodeId manager) {
            const auto others = std::ranges::count_if(m_context.managers, [&](NodeId other) { return leads(manager, other); });
            return answers(manager) && 2 * (static_cast<std::size_t>(others) + 1) > m_context.managers.size();
        };
        m_hidden = m_hidden || happened([&](const Event& e) { return e.kind == EventKind::decide && answers(e.node); });
        return std::ranges::any_of(m_context.managers, reaches_majority);
    }

    // The leader of the replicas can answer, unless its term precedes this transaction.
    bool by_replicas() {
        const std::uint64_t began = m_prepared && m_prepared->agreement ? m_prepared->agreement->ballot : 0;
        bool ends = false;
        for (const NodeId manager : m_raft.managers()) {
            if (!answers(manager)) continue;
            m_hidden = m_hidden || m_raft.unsettled(m_trace, manager, m_label.hlc);
            const std::uint64_t term = m_raft.established(manager, m_label.hlc);
            ends = ends || (term != 0 && term >= began);
        }
        return ends;
    }

    // Any coordinator that reaches etcd can answer. Without etcd, the payment's own coordinator can still abort while a vote is missing.
    bool by_store() {
        const auto reaches_store = [&](NodeId manager) { return answers(manager) && leads(manager, commit::etcd::store_node()); };
        if (std::ranges::any_of(m_context.managers, reaches_store)) return true;
        m_hidden = m_hidden || happened([&](const Event& e) {
                       return (appends(e, RecordKind::decision) || e.kind == EventKind::order) && answers(e.node);
                   });
        const NodeId coordinator = m_story.xid.coordinator;
        if (!answers(coordinator) || standing(m_trace, m_story, coordinator, m_label.hlc).failed) return false;
        m_hidden = m_hidden || m_story.enrolled_as_updater(coordinator);  // Its own vote is not a message.
        return !std::ranges::all_of(m_story.enrolled, [&](const Enrolled& branch) {
            return happened([&](const Event& e) {
                return (receives(e, MessageKind::vote_yes) || receives(e, MessageKind::vote_read_only)) && e.peer == branch.node;
            });
        });
    }

    struct Led {
        std::size_t updaters = 0, here = 0, pre_committed = 0, pre_aborted = 0, untouched = 0, operational = 0;
        bool unvoted = false;  // a branch that has not voted will refuse
    };
    Led led_by(NodeId leader) {
        Led led;
        for (const Enrolled& peer : m_prepared ? m_prepared->enrolled : std::vector<Enrolled>{}) {
            if (!peer.updater) continue;
            ++led.updaters;
            if (peer.node != leader && !leads(leader, peer.node)) continue;
            const Stand there = standing(m_trace, m_story, peer.node, m_label.hlc);
            m_hidden = m_hidden || there.forcing || (there.settled && peer.node != m_label.branch);
            led.unvoted = led.unvoted || !there.voted;
            ++led.here;
            led.pre_committed += there.pre_committed ? 1 : 0;
            led.pre_aborted += there.pre_aborted ? 1 : 0;
            led.untouched += !there.pre_aborted && !there.elected ? 1 : 0;
            led.operational += there.failed ? 0 : 1;
        }
        return led;
    }

    // Whether the coordinator can finish after sending PRE-COMMIT. Under the site-failure rule, one that has failed since cannot lead.
    bool goes_on() {
        const NodeId coordinator = m_story.xid.coordinator;
        if (m_rules.termination == Rules::sites) return !standing(m_trace, m_story, coordinator, m_label.hlc).failed;
        const Led led = led_by(coordinator);
        return led.unvoted || led.untouched >= led.updaters / 2 + 1;
    }

    // Three-phase commit: the branch itself, or a branch that it can reach, can lead the termination protocol to its end.
    bool by_termination() {
        m_hidden = m_hidden || happened([](const Event& e) { return e.kind == EventKind::decide; });
        bool ends = false;
        for (const Enrolled& leader : m_prepared ? m_prepared->enrolled : std::vector<Enrolled>{})
            if (leader.updater && (leader.node == m_label.branch || answers(leader.node))) ends = terminates(led_by(leader.node)) || ends;
        return ends;
    }
    bool terminates(const Led& led) const {
        const std::size_t quorum = led.updaters / 2 + 1, prepared = led.here - led.pre_committed - led.pre_aborted;
        switch (m_rules.termination) {
            case Rules::elected:
                return led.unvoted || led.here >= quorum;
            case Rules::quorum:
                return led.unvoted ||
                       (led.pre_committed > 0 ? led.pre_committed + prepared >= quorum : led.pre_aborted + prepared >= quorum) ||
                       (led.pre_aborted > 0 && led.pre_aborted + prepared >= quorum);
            case Rules::sites:
                return led.unvoted || led.operational > 0;
            case Rules::none:
                break;
        }
        return false;
    }

    bool by_peers() {
        if (!m_prepared || !m_prepared->protocol.cooperative) return false;
        m_hidden = m_hidden || happened([](const Event& e) {
                       const bool dropped = e.kind == EventKind::answer && e.note() &&
                                            e.note()->refusal == events::Refusal::deposed;  // and its mark may pass it
                       return e.kind == EventKind::decide || dropped;
                   });
        bool ends = false;
        for (const Enrolled& peer : m_prepared->enrolled) {
            if (peer.node == m_label.branch || !answers(peer.node)) continue;
            const Stand other = standing(m_trace, m_story, peer.node, m_label.hlc);
            m_hidden = m_hidden || other.settled || other.forcing;
            ends = ends || (!other.voted && peer.updater);
        }
        return ends;
    }

    const Trace& m_trace;
    const CheckContext& m_context;
    const RaftStory& m_raft;
    const Story& m_story;
    const BlockedLabel& m_label;
    const Rules& m_rules;
    const Stand m_branch;
    const events::Record* m_prepared = nullptr;
    bool m_hidden = false;
};

// The site-failure rule guarantees nothing during a partition, in which the leadership is undefined.
bool promised(const Trace& trace, const Story& story, const BlockedLabel& label) {
    if (rules_of(story.protocol).termination != Rules::sites) return true;
    std::set<NodeId> there;
    for (const auto& [leader, other] : label.pairs) there.insert({leader, other});
    // A node that is cut off alone is in no pair.
    if (!standing(trace, story, story.xid.coordinator, label.hlc).failed) there.insert(story.xid.coordinator);
    for (const Enrolled& peer : story.enrolled)
        if (peer.updater && !standing(trace, story, peer.node, label.hlc).failed) there.insert(peer.node);
    return label.pairs.size() == there.size() * (there.size() - 1);
}

}  // namespace

void check_blocked_label(const Trace& trace, const CheckContext& context, Finding& finding) {
    const RaftStory raft(trace);
    for (const BlockedLabel& label : context.labels) {
        const Story* story = trace.story(label.xid);
        if (!story || !promised(trace, *story, label)) continue;
        const std::optional<bool> blocked = LabelJudge(trace, context, raft, *story, label).blocked();
        if (!blocked) continue;
        finding.exercised();
        if (*blocked == label.shown) continue;
        const Index at = story->events.back();
        const std::string xid = label.xid.short_text(), branch = label.branch.name();
        const std::int64_t ms = label.hlc % 1'000'000'000'000 / 1'000'000;
        finding.broken(at, *blocked
                               ? msg("the branch of %1 at %2 is blocked but not shown as blocked, %3 ms after the start", xid, branch, ms)
                               : msg("the branch of %1 at %2 is shown as blocked but is not, %3 ms after the start", xid, branch, ms));
    }
}

}  // namespace indoubt::checks
