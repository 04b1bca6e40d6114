// SPDX-License-Identifier: GPL-3.0-or-later
// That good things happen: commits without need to abort, blocked branches named, every transaction decided after healing.
#include <algorithm>
#include <set>

#include "base/text.h"
#include "verify/checks/checkers.h"
#include "verify/checks/cost.h"
#include "verify/checks/raft.h"
#include "verify/checks/rules.h"
#include "verify/checks/standing.h"

namespace indoubt::checks {

namespace {

// The stretch of the trace in which this payment ran undisturbed; false when something of it was.
bool undisturbed(const Trace& trace, const Story& story, Index first_trouble_after_submit) {
    if (story.submit == never || first_trouble_after_submit < story.events.back()) return false;
    std::size_t sent = 0, received = 0;
    for (Index i : story.events) {
        const EventKind kind = trace[i].kind;
        sent += kind == EventKind::send ? 1 : 0;
        received += kind == EventKind::receive ? 1 : 0;
        if (kind == EventKind::timer || kind == EventKind::order || kind == EventKind::wait || kind == EventKind::drop || kind == EventKind::hold) return false;
        if (kind == EventKind::vote && trace[i].note()->vote == events::Vote::no) return false;
        if (kind == EventKind::send && (trace[i].message()->kind == MessageKind::vote_no || trace[i].message()->repeat)) return false;
    }
    return sent == received;  // nothing lost, nothing doubled
}

// With external accounts, each further branch that may wait for a lock is asked after the vote of the one before.
std::uint32_t delays_of(const Trace& trace, const Story& story, const events::ClusterShape* shape) {
    std::set<NodeId> in_turn;
    for (Index i : story.events)
        if (on_external_account(trace[i]) || (shape && story.payment && trace[i].kind == EventKind::vote && shape->has_external_accounts(trace[i].node)))
            in_turn.insert(trace[i].node);
    if (in_turn.empty() || !story.payment) return rules_of(story.protocol).delays;
    for (const events::Leg& leg : story.payment->legs)
        if (!events::gives(leg.kind)) in_turn.insert(leg.node);
    return rules_of(story.protocol).delays + 2 * static_cast<std::uint32_t>(in_turn.size() - 1);
}

bool trouble(EventKind kind) {
    return kind == EventKind::crash || kind == EventKind::restart || kind == EventKind::fault_on || kind == EventKind::fault_off || kind == EventKind::suspend ||
           kind == EventKind::resume || kind == EventKind::drop || kind == EventKind::hold || kind == EventKind::release;
}

}  // namespace

// 5. No faults, no timeouts, all YES means commit within the table's delays.
void check_non_triviality(const Trace& trace, const CheckContext&, Finding& finding) {
    const RaftStory raft(trace);
    std::vector<Index> next_trouble(trace.size() + std::size_t{1}, never);
    for (Index i = trace.size(); i-- > 0;) next_trouble[i] = trouble(trace[i].kind) ? i : next_trouble[i + std::size_t{1}];
    const events::ClusterShape* shape = nullptr;
    for (Index i = 0; i < trace.size() && !shape; ++i) shape = trace[i].record() ? trace[i].record()->shape.get() : nullptr;
    for (const Story& story : trace.stories()) {
        if (!finding.can_judge(story, !story.decisions.empty())) continue;
        if (story.submit == never || !undisturbed(trace, story, next_trouble[story.submit])) continue;
        for (Index i : story.events) {
            if (trace[i].kind != EventKind::decide) continue;
            const events::Refusal refusal = trace[i].note()->refusal;
            const bool uses_store = rules_of(story.protocol).uses_store;
            // Its coordinator was fenced, or lost the schedule.
            if (uses_store && (refusal == events::Refusal::terminated || refusal == events::Refusal::deposed)) continue;
            finding.exercised();
            if (trace[i].note()->outcome != Outcome::commit) {
                finding.broken(i, msg("%1 aborts although all branches voted YES and no fault occurred", story.xid.short_text()));
            } else if ((rules_of(story.protocol).replicates || rules_of(story.protocol).uses_store) && !trace.whole()) {
                continue;  // its decision came through the group, whose messages are not here
            } else {
                // With etcd-2pc, the attempt of a scheduled payment is replicated first, which takes one more round trip.
                const std::uint32_t due = delays_of(trace, story, shape) + (uses_store && raft.committed_before(trace, story.xid, i) ? 2 : 0);
                if (const Cost cost = cost_of(trace, story); cost.delays > due && raft.told_at_once(trace, story.xid))
                    finding.broken(i, msg("the last participant of %1 learns the outcome after %2 message delays instead of %3", story.xid.short_text(), cost.delays, due));
            }
        }
    }
}

// 18. Stop the faults and heal, and every non-heuristic transaction decides within a bound.
void check_liveness(const Trace& trace, const CheckContext& context, Finding& finding) {
    if (!context.healed_hlc) return;
    const auto last_life = [&](Index i) {
        const auto& restarts = trace.restarts(trace[i].node);
        return restarts.empty() || i >= restarts.back();
    };
    for (const Story& story : trace.stories()) {
        if (tied(trace, story)) continue;
        const std::int64_t begun_hlc = story.submit != never ? trace[story.submit].hlc : 0;  // what waits for its day may begin long after
        const std::int64_t limit = std::max(*context.healed_hlc, begun_hlc) + context.liveness_bound_ns;
        for (const Written& prepared : story.prepared) {
            if (prepared.durable == never || story.heuristic_at(prepared.node)) continue;
            finding.exercised();
            const bool decided = std::any_of(story.decisions.begin(), story.decisions.end(), [&](const Written& w) {
                return w.node == prepared.node && !w.record->coordinator && w.append > prepared.append && (w.durable != never || last_life(w.append)) &&
                       trace[w.append].hlc <= limit;
            });
            if (!decided) finding.broken(prepared.append, msg("the branch of %1 at %2 is still in doubt", story.xid.short_text(), prepared.node.name()));
        }
        // A coordinator owes an end to all it began in this life, and to every COMMIT it has on disk.
        const auto owes = [&](const Written& decision) { return !rules_of(story.protocol).acceptors || decision.node == story.xid.coordinator; };  // the others may keep it until a mark passes
        Index owed = story.submit != never && last_life(story.submit) ? story.submit : never;
        for (const Written& decision : story.decisions)
            if (decision.record->coordinator && decision.record->outcome == Outcome::commit && decision.durable != never && owes(decision)) owed = decision.append;
        // Whoever leads may have ended it; a late leader of before may still learn that it had decided.
        const bool replicated = rules_of(story.protocol).replicates;
        // A leader that was deposed owes nothing any more; whoever leads next owes what was decided.
        if (owed != never && trace[owed].kind == EventKind::submit && rules_of(story.protocol).replicates) {
            const Index deposed = trace.find_between(story, trace[owed].node, owed, trace.size(), [](const Event& e) { return e.kind == EventKind::answer && e.note() && e.note()->refusal == events::Refusal::deposed; });
            if (deposed != never) owed = never;
        }
        if (owed == never || !story.heuristics.empty()) continue;
        finding.exercised();
        const bool ended = std::any_of(story.events.begin(), story.events.end(), [&](Index i) { return trace[i].kind == EventKind::end && (i > owed || replicated) && trace[i].hlc <= limit; });
        if (!ended) finding.broken(owed, msg("%1 never finishes %2", trace[owed].node.name(), story.xid.short_text()));
    }
}

// 19. The same seed and script give the same trace hash.
void check_determinism(const Trace& trace, const CheckContext& context, Finding& finding) {
    if (!context.trace_hashes) return;
    finding.exercised();
    if (context.trace_hashes->first != context.trace_hashes->second) finding.broken(trace.size() > 0 ? 0 : never, msg("a second run with the same seed produces a different trace"));
}

}  // namespace indoubt::checks
