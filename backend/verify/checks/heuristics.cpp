// SPDX-License-Identifier: GPL-3.0-or-later
// 17. A durable heuristic record precedes the unlock; a contradiction gives a sticky damage record with the amount at stake, which is
// compensated at most once, by exactly the legs that were wrong.
#include <algorithm>
#include <set>

#include "base/text.h"
#include "verify/checks/checkers.h"
#include "events/compensation.h"
#include "events/stake.h"

namespace indoubt::checks {

namespace {

// What the branch's damage events say is at stake, per currency. They leave together, so none of them is missing.
events::Sums told(const Trace& trace, const Story& story, NodeId node, Index after) {
    events::Sums sums;
    for (Index i : story.events)
        if (i > after && trace[i].node == node && trace[i].kind == EventKind::damage) events::add(sums, trace[i].note()->amount);
    return sums;
}

// What the forced branch heard of the real outcome, and where.
std::pair<Index, Outcome> heard(const Trace& trace, const Story& story, const Written& heuristic, std::size_t acceptors_needed) {
    Outcome outcome = Outcome::none;
    std::set<NodeId> acceptors;  // whose word alone decides nothing
    Index ordered = heuristic.append;  // the decision may come while the order is on its way to the disk
    for (const Index i : story.events)
        if (i < heuristic.append && trace[i].node == heuristic.node && trace[i].kind == EventKind::order) ordered = i;
    if (events::ended_externally(*heuristic.record)) ordered = 0;  // The attempt to book the decision may be what revealed it.
    for (const Index i : story.events)
        if (i < ordered && trace[i].node == heuristic.node && receives(trace[i], MessageKind::phase_2b_all))
            acceptors.insert(trace[i].message()->from);
    const Index at = trace.find_between(story, heuristic.node, ordered, trace.size(), [&](const Event& event) {
        if (event.kind != EventKind::receive || !event.message()) return false;
        const auto& message = *event.message();
        if (message.kind == MessageKind::phase_2b_all) acceptors.insert(message.from);
        const bool commits = message.kind == MessageKind::commit || (message.kind == MessageKind::phase_2b_all && acceptors.size() >= acceptors_needed);
        if (commits || message.knowledge == events::Knowledge::committed) outcome = Outcome::commit;
        else if (message.kind == MessageKind::abort || message.knowledge == events::Knowledge::aborted || message.knowledge == events::Knowledge::refused) outcome = Outcome::abort;
        return outcome != Outcome::none;
    });
    return {at, outcome};
}

// Damage is made good once at each branch, on an order, by exactly what its legs still owed to the decision.
void check_compensations(const Trace& trace, const Story& story, Finding& finding) {
    std::set<NodeId> done;
    for (const Written& made : story.decisions) {
        if (!events::compensates(*made.record) || made.durable == never) continue;
        finding.exercised();
        const std::string xid = story.xid.short_text(), node = made.node.name();
        if (!done.insert(made.node).second) finding.broken(made.append, msg("the heuristic damage of %1 at %2 is compensated twice", xid, node));
        const auto damage = std::find_if(story.damages.begin(), story.damages.end(), [&](const Written& w) { return w.node == made.node && w.durable != never && w.append < made.append; });
        if (damage == story.damages.end()) {
            finding.broken(made.append, msg("%1 is compensated at %2 without heuristic damage", xid, node));
            continue;
        }
        if (trace.find_between(story, made.node, damage->append, made.append, [](const Event& e) { return e.kind == EventKind::order; }) == never)
            finding.broken(made.append, msg("%1 is compensated at %2 without an operator action", xid, node));
        if (story.payment && made.record->payment && made.record->payment->legs != events::compensation_of(*story.payment, made.node, damage->record->outcome).legs)
            finding.broken(made.append, msg("the compensation of %1 at %2 does not match its legs", xid, node));
    }
}

}  // namespace

void check_heuristics(const Trace& trace, const CheckContext& context, Finding& finding) {
    for (const Story& story : trace.stories()) {
        if (!finding.can_judge(story, !story.heuristics.empty())) continue;
        for (Index i : story.events) {
            const Event& event = trace[i];
            if (event.kind != EventKind::heuristic) continue;
            finding.exercised();
            const bool durable = std::any_of(story.heuristics.begin(), story.heuristics.end(),
                                             [&](const Written& w) { return w.node == event.node && w.durable != never && w.durable < i; });
            if (!durable) finding.broken(i, msg("%1 applies a forced outcome for %2 before its record is durable", event.node.name(), story.xid.short_text()));
            const Index ordered = trace.find_between(story, event.node, 0, i, [](const Event& e) { return e.kind == EventKind::order; });
            const bool ended_externally = !event.note()->order && trace.find_between(story, event.node, 0, i, on_external_account) != never;
            if (ordered == never && !ended_externally) finding.broken(i, msg("%1 has a forced outcome at %2 without an operator action", story.xid.short_text(), event.node.name()));
        }
        for (const Written& heuristic : story.heuristics) {
            const Index freed = trace.find_between(story, heuristic.node, heuristic.append, std::min(heuristic.durable, trace.size()), [&](const Event& e) {
                return e.kind == EventKind::unlock && e.incarnation == trace[heuristic.append].incarnation;
            });
            if (freed != never && heuristic.durable != never) finding.broken(freed, msg("%1 releases a lock of %2 before its forced "
                                                                                        "outcome is durable", heuristic.node.name(), story.xid.short_text()));
            if (heuristic.durable == never) continue;
            const auto [at, outcome] = heard(trace, story, heuristic, context.managers.size() / 2 + 1);
            if (at == never) continue;
            const bool contradicts = outcome != heuristic.record->outcome;
            // Crashed before it could write: it will hear again, and the last word counts.
            const bool settled = std::any_of(story.decisions.begin(), story.decisions.end(), [&](const Written& w) { return w.node == heuristic.node && w.append > heuristic.append && w.durable != never; });
            const auto damage = std::find_if(story.damages.begin(), story.damages.end(), [&](const Written& w) { return w.node == heuristic.node && w.durable != never; });
            if (!settled && damage == story.damages.end()) continue;
            finding.exercised();
            if (contradicts != (damage != story.damages.end())) {
                finding.broken(at, contradicts ? msg("the heuristic damage of %1 at %2 is not recorded", story.xid.short_text(), heuristic.node.name())
                                                      : msg("heuristic damage is recorded for %1, but the forced outcome matches the "
                                                            "decision", story.xid.short_text()));
                continue;
            }
            if (!contradicts) continue;
            const Index shown = trace.find_between(story, heuristic.node, damage->append, trace.size(), [](const Event& e) { return e.kind == EventKind::damage; });
            if (shown == never) continue;  // crashed before it could tell; the record tells
            if (story.payment && told(trace, story, heuristic.node, damage->append) != events::stake_of(*story.payment, heuristic.node))
                finding.broken(shown, msg("the amount at stake does not match the legs of %1", heuristic.node.name()));
        }
        check_compensations(trace, story, finding);
        for (const Written& damage : story.damages) {
            const bool known = std::any_of(story.heuristics.begin(), story.heuristics.end(), [&](const Written& w) { return w.node == damage.node && w.append < damage.append && w.record->outcome != damage.record->outcome; });
            if (!known) finding.broken(damage.append, msg("heuristic damage is recorded, but no forced outcome contradicts the decision"));
        }
    }
}

}  // namespace indoubt::checks
