// SPDX-License-Identifier: GPL-3.0-or-later
// What was decided, by whom, on what ground. Happens-before is the yardstick, never a clock.
#include <algorithm>

#include "base/text.h"
#include "verify/checks/checkers.h"
#include "verify/checks/etcd.h"
#include "verify/checks/rules.h"

namespace indoubt::checks {

using events::Refusal;

namespace {

bool refuses(Outcome known, events::Knowledge knowledge) {
    if (known == Outcome::commit) return knowledge == events::Knowledge::committed;
    return knowledge == events::Knowledge::aborted || knowledge == events::Knowledge::refused;
}

// A message that carries this outcome.
bool tells(const Event& event, Outcome outcome) {
    const events::Message* message = event.message();
    if (event.kind != EventKind::receive || !message) return false;
    if (message->kind == MessageKind::commit) return outcome == Outcome::commit;
    if (message->kind == MessageKind::abort) return outcome == Outcome::abort;
    if (message->kind == MessageKind::phase_2b_all) return outcome == Outcome::commit;
    return (message->kind == MessageKind::peer_answer || message->kind == MessageKind::state_report) && refuses(outcome, message->knowledge);
}

}  // namespace

// 1. Never commit at one branch and abort at another, over the whole trace and across restarts (heuristics excepted).
void check_consistency(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        Index committed = never, aborted = never;
        std::vector<NodeId> decided;
        for (const Written& decision : story.decisions) {
            const Index since = in_force(decision);
            if (since == never || story.heuristic_at(decision.node)) continue;
            Index& slot = decision.record->outcome == Outcome::commit ? committed : aborted;
            if (slot == never) slot = since;
            decided.push_back(decision.node);
        }
        for (const Written& refusal : story.refused)  // an updater that said NO has aborted; a reader has nothing to abort
            if (aborted == never && refusal.durable != never && story.enrolled_as_updater(refusal.node)) aborted = refusal.append;
        if (decided.size() >= 2) finding.exercised();
        if (committed != never && aborted != never) {
            finding.broken(std::max(committed, aborted),
                           msg("%1 is committed at %2 and aborted at %3", story.xid.short_text(), trace[committed].node.name(), trace[aborted].node.name()));
        }
    }
}

// 2. No node decides twice differently. A COMMIT that a crash took before it was durable was never decided.
void check_stability(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        for (std::size_t i = 0; i < story.decisions.size(); ++i) {
            const Written& first = story.decisions[i];
            finding.exercised();
            for (std::size_t k = i + 1; k < story.decisions.size(); ++k) {
                const Written& second = story.decisions[k];
                if (second.node != first.node || second.record->coordinator != first.record->coordinator) continue;
                if (second.record->outcome == first.record->outcome) continue;
                const bool same_life = trace[first.append].incarnation == trace[second.append].incarnation;
                if (same_life || in_force(first) != never)
                    finding.broken(second.append, msg("%1 decided %2 for %3 and later %4", first.node.name(), word(first.record->outcome), story.xid.short_text(), word(second.record->outcome)));
            }
        }
        std::vector<Index> said;  // decisions announced, by whoever may decide: those of one life agree
        for (Index i : story.events) {
            if (trace[i].kind != EventKind::decide || !trace[i].note()) continue;
            const auto other = std::find_if(said.begin(), said.end(), [&](Index k) {
                return trace[k].node == trace[i].node && trace[k].incarnation == trace[i].incarnation && trace[k].note()->outcome != trace[i].note()->outcome;
            });
            if (other != said.end()) finding.broken(i, msg("%1 decides %2 for %3 and then %4", trace[i].node.name(), word(trace[*other].note()->outcome), story.xid.short_text(), word(trace[i].note()->outcome)));
            said.push_back(i);
        }
    }
}

// 3. A commit is preceded, in happens-before, by a forced prepare of every enrolled updating participant.
void check_commit_validity(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        if (!finding.can_judge(story, story.decided(Outcome::commit)) || story.enrolled.empty()) continue;
        // The way from a vote to the decision may lead through a Raft group, whose messages are no payment's: then what came first has to do.
        const bool through_a_group = (rules_of(story.protocol).replicates && !trace.whole()) || (rules_of(story.protocol).uses_store && !traces_store(trace));
        auto judge = [&](Index commit) {
            finding.exercised();
            for (const Enrolled& enrolled : story.enrolled) {
                if (!enrolled.updater) continue;
                const bool prepared = std::any_of(story.prepared.begin(), story.prepared.end(), [&](const Written& w) {
                    return w.node == enrolled.node && w.record->forced && (through_a_group ? w.durable < commit : trace.before(w.durable, commit));
                });
                if (!prepared)
                    finding.broken(commit, msg("%1 is committed at %2 without a preceding forced PREPARED at %3", story.xid.short_text(), trace[commit].node.name(), enrolled.node.name()));
            }
        };
        for (Index i : story.events)
            if (announces(trace[i], Outcome::commit)) judge(i);
        for (const Written& decision : story.decisions)
            if (decision.record->outcome == Outcome::commit && !story.heuristic_at(decision.node)) judge(decision.append);
    }
}

namespace {

// Three-phase commit: this node leads a termination, or hears how one has ended.
bool terminates(const Event& event) {
    if (event.kind == EventKind::elect) return true;
    return event.kind == EventKind::receive && event.message() && (event.message()->kind == MessageKind::abort || event.message()->kind == MessageKind::state_report);
}

// etcd-2pc: the end of the term in which the coordinator owned the schedule when it began the payment.
Index term_ended_at(const Trace& trace, const Story& story, Index decision) {
    std::uint64_t term = 0;
    for (Index i = 0; i < story.submit && i < decision; ++i)
        if (trace[i].kind == EventKind::elect && trace[i].node == trace[decision].node) term = trace[i].note()->count;
    for (Index i = 0; term != 0 && i < decision; ++i) {
        const Event& event = trace[i];
        const bool steps_down = event.kind == EventKind::elect && event.note()->outcome == Outcome::abort && event.note()->count == term;
        const bool later_term = event.record() && event.record()->kind == events::RecordKind::raft_term && event.record()->agreement->ballot > term;
        if ((steps_down || later_term) && trace.before(i, decision)) return i;
    }
    return never;
}

// What may end a transaction before it has committed: a NO, a timeout, a crash, an operator, a termination.
Index ground_for_abort(const Trace& trace, const Story& story, Index decision) {
    const Event& decided = trace[decision];
    const Refusal claimed = decided.note() ? decided.note()->refusal : Refusal::none;
    if (claimed == Refusal::terminated && rules_of(story.protocol).uses_store) return trace.whole() ? fenced_at(trace, decision) : decision;
    if (claimed == Refusal::deposed && rules_of(story.protocol).uses_store) return trace.whole() ? term_ended_at(trace, story, decision) : decision;
    for (Index i : story.events) {
        if (i >= decision) break;
        const Event& event = trace[i];
        if (!trace.before(i, decision)) continue;
        const bool here = event.node == decided.node;
        // A branch that lives where it is decided says NO without a message.
        const bool own_no = event.kind == EventKind::vote && event.note() && event.note()->vote == events::Vote::no;
        if (claimed == Refusal::timeout) {
            if (here && event.kind == EventKind::timer) return i;
        } else if (claimed == Refusal::operator_order) {
            if (here && event.kind == EventKind::order) return i;
        } else if (claimed == Refusal::terminated) {  // by another node's word, or by a ballot or election of its own, for which it needs a reason
            const bool told = receives(event, MessageKind::learned) && event.message()->knowledge == events::Knowledge::aborted;
            const bool refused = receives(event, MessageKind::vote_no);
            if (here && (told || refused || own_no || terminates(event) || event.kind == EventKind::timer || event.kind == EventKind::order)) return i;
        } else if (here && (own_no || receives(event, MessageKind::vote_no))) {
            return i;
        }
    }
    if (claimed == Refusal::terminated && rules_of(story.protocol).termination == Rules::sites)  // a failure that a detector reported: by no message, so in the one order of the trace
        for (Index i = decision; i-- > 0;)
            if (trace[i].kind == EventKind::crash) return i;
    // A part of a trace begins with its payment: the node may have failed before.
    if (claimed == Refusal::terminated && rules_of(story.protocol).termination == Rules::sites && !trace.whole()) return decision;
    if (claimed != Refusal::coordinator_restart) return never;
    for (Index i = decision; i-- > 0;)
        if (trace[i].kind == EventKind::restart && trace[i].node == decided.node) return trace[i].incarnation > story.xid.incarnation ? i : never;
    return never;
}

}  // namespace

// 4. An abort has a cause in its past: a NO, a timeout, a crash, an operator, or a presumption.
void check_abort_validity(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        if (!finding.can_judge(story, story.decided(Outcome::abort))) continue;
        std::vector<Index> decided;  // by whoever may: several managers, or a branch that terminates
        for (Index i : story.events) {
            const Event& event = trace[i];
            if (!announces(event, Outcome::abort)) continue;
            finding.exercised();
            decided.push_back(i);
            if (ground_for_abort(trace, story, i) == never)
                finding.broken(i, msg("%1 is aborted at %2 without a preceding NO, timeout, crash or operator action", story.xid.short_text(), trace[i].node.name()));
        }
        for (const Written& abort : story.decisions) {
            if (abort.record->coordinator || abort.record->outcome != Outcome::abort) continue;
            finding.exercised();
            const bool told = std::any_of(decided.begin(), decided.end(), [&](Index i) { return trace.before(i, abort.append); });
            const bool refused = std::any_of(story.refused.begin(), story.refused.end(), [&](const Written& w) { return trace.before(w.append, abort.append); });
            // A presumption, heard here or by the peer that passes it on.
            const bool presumed = std::any_of(story.events.begin(), story.events.end(), [&](Index i) {
                const Event& event = trace[i];
                const bool ordered = event.kind == EventKind::order && event.node == abort.node;
                const bool heard = receives(event, MessageKind::abort) && event.message()->presumed;
                return i < abort.append && (ordered || (heard && trace.before(i, abort.append)));
            });
            if (!told && !refused && !presumed)
                finding.broken(abort.append, msg("the branch of %1 aborts at %2 without a decision", story.xid.short_text(), trace[abort.append].node.name()));
        }
    }
}

// 7. After a durable YES only a decision, a termination rule or a heuristic order decides.
void check_no_unilateral_exit(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        if (!finding.can_judge(story, !story.prepared.empty() && !(story.decisions.empty() && story.heuristics.empty()))) continue;
        auto exits = [&](const Written& exit, bool by_order) {
            Index prepared = never;
            for (const Written& w : story.prepared)
                if (w.node == exit.node && w.append < exit.append) prepared = w.append;
            if (prepared == never) return;
            finding.exercised();
            // Decided, or learned, by the manager on the same node: its record tells the branch beside it, on disk also in a later life.
            const bool beside = !by_order && std::any_of(story.decisions.begin(), story.decisions.end(), [&](const Written& w) {
                const bool there = trace[w.append].incarnation == trace[exit.append].incarnation || (w.durable != never && w.durable < exit.append);
                return there && w.record->coordinator && w.node == exit.node && w.append < exit.append && w.record->outcome == exit.record->outcome;
            });
            if (beside) return;
            // Only the external accounts know who ended it there. The simulator compares that with its own (compare_accounts).
            if (events::ended_externally(*exit.record) && trace.find_between(story, exit.node, 0, exit.append, on_external_account) != never) return;
            // In this life of the node. It may have come before the prepare: a node that is starting keeps its messages waiting.
            const Index ground = trace.find_between(story, exit.node, 0, exit.append, [&](const Event& event) {
                if (event.incarnation != trace[exit.append].incarnation) return false;
                if (event.kind == EventKind::order) return true;
                // It led a termination: whether by the rule, the checkers of three-phase commit say.
                const bool leads = announces(event, exit.record->outcome);
                return !by_order && (leads || tells(event, exit.record->outcome));
            });
            if (ground == never)
                finding.broken(exit.append, msg("the prepared branch of %1 ends with %2 at %3 without having received a decision", story.xid.short_text(), events::word(*exit.record), trace[exit.append].node.name()));
        };
        for (const Written& decision : story.decisions)
            if (!decision.record->coordinator) exits(decision, false);
        for (const Written& heuristic : story.heuristics) exits(heuristic, true);
    }
}

}  // namespace indoubt::checks
