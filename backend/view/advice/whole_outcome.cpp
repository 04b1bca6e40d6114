// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/whole_outcome.h"

#include <algorithm>

#include "view/advice/cancellation.h"
#include "view/advice/closing.h"
#include "view/advice/evidence.h"
#include "view/advice/if_forced.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/view.h"

namespace indoubt::advice {
namespace {

using events::Outcome;
using BranchKind = view::BranchResult::Kind;

std::string_view outcome_word(Outcome outcome) { return outcome == Outcome::commit ? "COMMIT" : "ROLLBACK"; }

// The outcome that a branch has, or is booking.
Outcome outcome_at(const view::Branch& branch) {
    if (branch.booking != Outcome::none) return branch.booking;
    if (branch.phase == view::BranchPhase::committed) return Outcome::commit;
    if (branch.phase == view::BranchPhase::aborted) return Outcome::abort;
    if (branch.heuristic == events::Heuristic::commit) return Outcome::commit;
    return branch.heuristic == events::Heuristic::rollback ? Outcome::abort : Outcome::none;
}

Outcome proven_outcome(const view::Transaction& transaction, const commit::Advice& advice) {
    if (advice.verdict == commit::Verdict::safe_to_commit) return Outcome::commit;
    if (advice.verdict == commit::Verdict::safe_to_roll_back) return Outcome::abort;
    if (advice.ground != commit::Ground::all_agree) return Outcome::none;
    if (advice.toward != Outcome::none) return advice.toward;
    return transaction.decision == Outcome::commit ? Outcome::commit : Outcome::abort;  // presumed abort, unless it only read
}

view::BranchResult standing_of(const view::View& view, const view::Transaction& transaction, const view::Branch& branch, Outcome wanted) {
    const Outcome has = outcome_at(branch);
    const bool forced = branch.heuristic != events::Heuristic::none && !view::compensated(transaction, branch);
    const Text ended = forced ? msg("forced to %1", outcome_word(has)) : has == Outcome::commit ? msg("committed") : msg("rolled back");
    if (has != Outcome::none && has != wanted) return {branch.node, BranchKind::contradicts, ended};
    if (branch.booking != Outcome::none) return {branch.node, BranchKind::pending, msg("waiting for its external accounts")};
    if (has == wanted) return {branch.node, forced ? BranchKind::forced : BranchKind::done, ended};
    if (wanted == Outcome::abort && branch_fact(view, transaction, branch) == commit::Fact::nothing && !branch.locked && !branch.waiting)
        return {branch.node, BranchKind::done, msg("has not voted, and holds nothing")};
    if (!reached(view, branch.node)) return {branch.node, BranchKind::unreachable, msg("not responding; it follows when it is back")};
    return {branch.node, BranchKind::pending, branch.in_doubt() ? msg("in doubt") : msg("has not voted")};
}

// Why the evidence forbids the outcome; empty if it does not.
Text objection_to(const view::Transaction& transaction, const commit::Advice& advice, Outcome wanted) {
    const Outcome proven = proven_outcome(transaction, advice);
    if (proven != Outcome::none && proven != wanted) return msg("the outcome is already known to be %1", outcome_word(proven));
    for (const view::Branch& branch : transaction.branches) {
        const Outcome has = branch.updater || branch.vote == events::Vote::no ? outcome_at(branch) : Outcome::none;
        if (has != Outcome::none && has != wanted)
            return msg("the branch at %1 already has the outcome %2", branch.node.name(), outcome_word(has));
    }
    if (proven == wanted) return {};
    if (wanted == Outcome::commit)
        for (const view::Branch& branch : transaction.branches)
            if (branch.updater && !branch.in_doubt() && outcome_at(branch) == Outcome::none)
                return msg("%1 is not known to have voted YES, so only a part of the payment could be booked", branch.node.name());
    if (advice.ground == commit::Ground::quorum_in_reach)
        return msg("a quorum is reachable and will decide by itself; wait for its decision");
    const bool fenced = advice.ground == commit::Ground::abort_at_coordinator || advice.ground == commit::Ground::one_way_left;
    return fenced && advice.toward != wanted ? reason_of(advice, false) : Text();
}

// A step that leads to the outcome by the rules of the protocol, and can be taken now.
std::optional<Remedy> safe_step_to(const view::View& view, const view::Transaction& transaction, const commit::Advice& advice,
                                   Outcome wanted) {
    const bool fence = advice.ground == commit::Ground::abort_at_coordinator ||
                       (advice.ground == commit::Ground::ask_to_refuse && reached(view, advice.node));
    return fence || proven_outcome(transaction, advice) == wanted ? remedy_of(advice) : std::nullopt;
}

}  // namespace

WholePlan plan_whole(const view::View& view, const view::Transaction& transaction, Outcome wanted) {
    WholePlan plan;
    view::WholeOutcome& report = plan.report;
    for (const view::Branch& branch : transaction.branches)
        if (branch.updater) report.branches.push_back(standing_of(view, transaction, branch, wanted));
    std::ranges::sort(report.branches, {}, &view::BranchResult::node);
    const commit::Advice advice = advise(view, transaction);
    report.refusal = objection_to(transaction, advice, wanted);
    if (!report.refusal.empty()) {
        for (view::BranchResult& branch : report.branches)
            if (branch.kind == BranchKind::unreachable) branch.text = msg("not responding");
        return plan;
    }
    const auto has = [&](BranchKind kind) { return std::ranges::count(report.branches, kind, &view::BranchResult::kind) > 0; };
    const bool proven = proven_outcome(transaction, advice) == wanted;
    const auto step = safe_step_to(view, transaction, advice, wanted);
    if (!has(BranchKind::pending) && !has(BranchKind::unreachable) && (proven || !step)) return plan;
    if (proven || step) {
        if (!proven || has(BranchKind::pending)) plan.safe_step = step;
        report.way = msg("Nothing is forced: %1.", reason_of(advice, false));
        return plan;
    }
    report.forces = true;
    report.way =
        advice.toward == wanted
            ? msg("The outcome is forced, because a node that the safe way needs is not responding. The decision cannot contradict it.")
            : msg("The decision is unknown, so the outcome is forced. If the decision turns out to be the opposite, you must correct "
                  "or keep the bookings when you close the case.");
    for (const view::Branch& branch : transaction.branches)
        if (branch.in_doubt() && outcome_at(branch) == Outcome::none && reached(view, branch.node)) plan.to_force.push_back(branch.node);
    const Text exposed =
        wrong_after(transaction, wanted == Outcome::commit ? Outcome::abort : Outcome::commit, {wanted, plan.to_force}).exposed;
    if (!exposed.empty() && advice.toward != wanted)
        report.way = msg("%1 If a bank that is not responding follows the opposite decision, %2.", report.way, exposed);
    return plan;
}

WholePlan plan_intent(const view::View& view, const view::Transaction& transaction, const events::ApprovalRequest& asked) {
    if (asked.closes) return plan_closing(view, transaction, outcome_of(asked));
    WholePlan plan = plan_whole(view, transaction, outcome_of(asked));
    const bool aborts = plan.safe_step && plan.safe_step->order == events::OrderKind::abort;
    if (outcome_of(asked) == Outcome::abort && plan.report.refusal.empty()) add_next_attempt(view, transaction, aborts, plan.report);
    return plan;
}

bool has_unfinished_intent(const view::Transaction& transaction) {
    return transaction.intent && (transaction.open() || (transaction.intent->facts.request.closes && transaction.forced_open()));
}

Text intent_text(const view::View& view, const view::Transaction& transaction) {
    if (!has_unfinished_intent(transaction)) return {};
    const events::OperatorNote& intent = *transaction.intent;
    const view::WholeOutcome report = plan_intent(view, transaction, intent.facts.request).report;
    const bool needs_force = intent.facts.request.safe_only && report.forces;
    const Text refusal = needs_force ? msg("the safe way is no longer available, and nothing was forced") : report.refusal;
    if (!refusal.empty()) return msg("%1 chose to %2. That has stopped: %3.", intent.actor, intent.action, refusal);
    if (report.way.empty()) return msg("%1 chose to %2.", intent.actor, intent.action);
    return msg("%1 chose to %2. The remaining banks follow as soon as they can.", intent.actor, intent.action);
}

}  // namespace indoubt::advice
