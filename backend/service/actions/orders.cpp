// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/orders.h"

#include <algorithm>

#include "service/history/past.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/decision_record.h"

namespace indoubt::operators {
namespace {

const NodeFacts* facts_of(const std::vector<NodeFacts>& nodes, NodeId node) {
    auto found = std::find_if(nodes.begin(), nodes.end(), [node](const NodeFacts& facts) { return facts.node == node; });
    return found == nodes.end() ? nullptr : &*found;
}

base::Error unreachable(const std::vector<NodeFacts>& nodes, NodeId node, const Text& what) {
    const NodeFacts* facts = facts_of(nodes, node);
    const std::string name = node.name() + (facts && !facts->title.empty() ? " (" + facts->title + ")" : "");
    if (!facts) return base::unavailable(msg("node %1 is not in this cluster; %2", name, what));
    if (facts->state == "unreachable")
        return base::unavailable(msg("node %1 on host %2 is unreachable and may still be running: %3", name, facts->host, what));
    if (facts->state == "suspended") return base::unavailable(msg("node %1 is suspended; resume it first: %2", name, what));
    return base::unavailable(msg("node %1 is down; start it first: %2", name, what));
}

// A branch that votes READ-ONLY leaves no record and is in doubt never.
base::Error only_reads(NodeId node, const Text& so) {
    return base::failed_precondition(msg("branch %1 of the payment is read-only: %2", node.name(), so));
}

// "committed at 12:04:31 UTC": with its date, for an answer may be read days later.
Text since(bool committed, std::int64_t hlc) {
    if (hlc <= 0) return committed ? msg("committed") : msg("aborted");
    return committed ? msg("committed at %1", utc_second(hlc)) : msg("aborted at %1", utc_second(hlc));
}

Text ended_as(const view::Transaction& closed) { return since(closed.state == view::PaymentState::committed, closed.ended_hlc); }

// A named branch that has ended by itself needs no order any more, and its node knows it no longer: what it is, is said here.
std::optional<base::Error> over(Action action, const view::Transaction& transaction, const view::Branch& branch) {
    if (branch.phase == view::BranchPhase::forgotten)
        return base::failed_precondition(msg("branch %1 was forced to %2 and has been forgotten; no action is needed at %1, and the "
                                             "earlier actions remain in its log", branch.node.name(), branch.heuristic == events::Heuristic::commit ? "COMMIT" : "ROLLBACK"));
    if (view::compensated(transaction, branch))
        return base::failed_precondition(msg("the heuristic damage at %1 is already compensated; no action is needed there", branch.node.name()));
    if (branch.heuristic != events::Heuristic::none || (action == Action::refuse && transaction.open())) return std::nullopt;
    const bool closed = !transaction.open();
    if (!closed && branch.phase != view::BranchPhase::committed && branch.phase != view::BranchPhase::aborted) return std::nullopt;
    if (closed) return base::failed_precondition(msg("the payment is already %1; no action is needed at %2", ended_as(transaction), branch.node.name()));
    return base::failed_precondition(msg("branch %1 has already %2; no action is needed at %1", branch.node.name(), since(branch.phase == view::BranchPhase::committed, branch.decided_hlc)));
}

bool up(const std::vector<NodeFacts>& nodes, NodeId node) {
    const NodeFacts* facts = facts_of(nodes, node);
    return facts && facts->state == "up";
}

bool is_stale(const std::vector<NodeFacts>& nodes, NodeId node) {
    const NodeFacts* facts = facts_of(nodes, node);
    return facts && facts->state == "unreachable";
}

// The branch may have prepared since its node became unreachable.
bool may_be_in_doubt(const std::vector<NodeFacts>& nodes, const view::Branch& branch) {
    const bool unvoted = branch.phase == view::BranchPhase::none || branch.phase == view::BranchPhase::active;
    return branch.in_doubt() || (unvoted && branch.updater && is_stale(nodes, branch.node));
}

std::optional<OrderStep> proof_of(const view::Transaction& transaction) {
    const auto record = view::decision_record(transaction);
    if (!record) return std::nullopt;
    const auto kind = record->outcome == events::Outcome::commit ? Action::deliver_commit : Action::deliver_abort;
    return OrderStep{{}, kind, record->lsn, record->node};
}

Result<OrderPlan> abort_plan(const view::Transaction& transaction, const std::vector<NodeFacts>& nodes) {
    const NodeId coordinator = transaction.xid.coordinator;
    if (!transaction.open())
        return base::failed_precondition(msg("the payment is already %1; there is nothing to abort", ended_as(transaction)));
    if (const auto proof = proof_of(transaction)) {  // nothing to abort, and nothing to force: it only has to be told
        const std::string at = proof->proof_node.name();
        return base::failed_precondition(proof->kind == Action::deliver_commit
            ? msg("the decision is COMMIT (record %1 at %2), so the payment can no longer be aborted; `tx deliver` delivers the "
                  "decision to every in-doubt branch without forcing an outcome", proof->proof_lsn, at)
            : msg("the decision is already ABORT (record %1 at %2); `tx deliver` delivers it to every in-doubt branch without forcing "
                  "an outcome", proof->proof_lsn, at));
    }
    if (!up(nodes, coordinator))
        return unreachable(nodes, coordinator,
                           msg("only the coordinator can abort, and only while it is collecting votes; it may already have decided. If "
                               "it stays unavailable, resolve each in-doubt branch separately, with a reason"));
    return OrderPlan{{{coordinator, Action::abort}}, {}};
}

// A branch that did the opposite of the decision books what was decided (events/compensation.h). That moves money, so the branch has to be
// named, and a reason given.
Result<OrderPlan> compensation_plan(const view::Branch* branch, const std::string& reason, const std::vector<NodeFacts>& nodes) {
    if (!branch) return base::invalid_argument(msg("branch: specify the branch that was forced against the decision; the compensation "
                                                   "is booked there"));
    const std::string at = branch->node.name();
    if (branch->heuristic == events::Heuristic::none) return base::failed_precondition(msg("the branch at %1 was not forced: there is nothing to compensate", at));
    if (reason.empty()) return base::invalid_argument(msg("reason: required to compensate the forced branch %1", at));
    if (!up(nodes, branch->node)) return unreachable(nodes, branch->node, msg("the action runs on the node that owns the branch"));
    return OrderPlan{{{branch->node, Action::compensate}}, {}};
}

// Its coordinator has lost the decision, and people have forced its branches both ways: money is wrong until all say the same. Somebody says
// which way stands, and this branch, which did the other, hears it as a decision: the forced record of one that did so is the proof. What it
// did is damage then, which can be compensated.
std::optional<OrderStep> ruling(Action action, const view::Transaction& transaction, const view::Branch& branch) {
    const bool commits = action == Action::force_commit;
    const auto stands = commits ? events::Heuristic::commit : events::Heuristic::rollback;
    const auto decision = commits ? events::Outcome::commit : events::Outcome::abort;
    const bool ruled = transaction.decision == events::Outcome::none || transaction.decision == decision;
    if (transaction.open() || !transaction.decided_at.empty() || !ruled || branch.heuristic == events::Heuristic::none || branch.heuristic == stands || branch.heard) return std::nullopt;
    for (const auto& other : transaction.branches)
        if (other.updater && other.heuristic == stands && other.decided_lsn > 0)
            return OrderStep{branch.node, commits ? Action::deliver_commit : Action::deliver_abort, other.decided_lsn, other.node};
    return std::nullopt;
}

}  // namespace

Result<OrderPlan> plan_order(Action action, std::optional<NodeId> branch, const std::string& reason, const view::Transaction& transaction,
                             const std::vector<NodeFacts>& nodes) {
    if (branch && !transaction.branch(*branch))
        return base::invalid_argument(msg("branch: %1 is not a participant in payment %2", branch->name(), transaction.xid.short_text()));
    if (action == Action::abort) return abort_plan(transaction, nodes);
    if (branch && is_stale(nodes, *branch)) return unreachable(nodes, *branch, msg("the action runs on the node that owns the branch"));

    if (branch && action != Action::retry && !(forces_outcome(action) && reason.empty()) && transaction.branch(*branch)->updater)
        if (auto ended = over(action, transaction, *transaction.branch(*branch))) return *ended;

    if (action == Action::compensate) return compensation_plan(branch ? transaction.branch(*branch) : nullptr, reason, nodes);

    std::vector<OrderStep> steps;
    const auto add_branches = [&](Action kind, auto&& fits) {
        for (const auto& part : transaction.branches)
            if (branch ? part.node == *branch : fits(part)) steps.push_back({part.node, kind});
    };
    const auto in_doubt = [&](const view::Branch& part) { return may_be_in_doubt(nodes, part); };
    switch (action) {
        case Action::force_commit:
        case Action::force_rollback:
            if (reason.empty()) return base::invalid_argument(msg("reason: required for a forced outcome"));
            if (branch && !transaction.branch(*branch)->updater) return only_reads(*branch, msg("it has no funds on hold, so there is nothing to force"));
            if (const auto stands = branch ? ruling(action, transaction, *transaction.branch(*branch)) : std::nullopt) steps.push_back(*stands);
            else add_branches(action, in_doubt);
            if (steps.empty()) return base::failed_precondition(msg("no branch of the payment is in doubt; there is nothing to force"));
            break;
        case Action::forget:
            add_branches(Action::forget, [&](const view::Branch& part) { return view::forced_open(transaction, part); });
            if (reason.empty() && std::any_of(steps.begin(), steps.end(), [&](const OrderStep& step) { return transaction.branch(step.node)->damage; }))
                return base::invalid_argument(msg("reason: required (--reason) to forget a forced outcome that contradicts the "
                                                  "decision; state how it was compensated, for example"));
            if (steps.empty()) return base::failed_precondition(msg("the payment has no remaining forced branch; there is nothing to "
                                                                    "forget"));
            break;
        case Action::refuse:
            if (branch && !transaction.branch(*branch)->updater) return only_reads(*branch, msg("its NO vote would not determine the outcome; choose a branch that moves money, or abort at the coordinator"));
            add_branches(Action::refuse, [](const view::Branch& part) { return part.updater && (part.phase == view::BranchPhase::none || part.phase == view::BranchPhase::active); });
            if (steps.empty()) return base::failed_precondition(msg("every branch that moves money has already voted; it is too late "
                                                                    "for a NO vote"));
            break;
        case Action::deliver: {
            if (branch && view::damage_open(transaction, *transaction.branch(*branch)))
                return base::failed_precondition(msg("branch %1 was forced against the decision, and a delivery does not correct that; `tx compensate` does", branch->name()));
            auto proof = proof_of(transaction);
            if (!proof && is_stale(nodes, transaction.xid.coordinator))
                return unreachable(nodes, transaction.xid.coordinator, msg("it may have decided, but no decision record has been received"));
            if (!proof)
                return base::failed_precondition(msg("no decision record for this payment was found on disk, so there is no decision to "
                                                     "deliver"));
            add_branches(proof->kind, in_doubt);
            for (auto& step : steps) {
                step.proof_lsn = proof->proof_lsn;
                step.proof_node = proof->proof_node;
            }
            if (steps.empty()) return base::failed_precondition(msg("no branch of the payment is in doubt; all branches have the "
                                                                    "decision"));
            break;
        }
        case Action::retry:
            if (!transaction.open()) return base::failed_precondition(msg("the payment is already %1; there is nothing to retry", ended_as(transaction)));
            if (!branch && up(nodes, transaction.xid.coordinator) && transaction.decision != events::Outcome::none)
                steps.push_back({transaction.xid.coordinator, Action::retry});
            add_branches(Action::retry, in_doubt);
            if (steps.empty()) return base::failed_precondition(msg("there is nothing to retry: no branch is in doubt, and no decision "
                                                                    "is being delivered"));
            break;
        case Action::abort:
        case Action::note:
        case Action::claim:
        case Action::unmask:
        case Action::release_claim:
        case Action::approve_request:
        case Action::decline_request:
        case Action::compensate:
        case Action::deliver_commit:
        case Action::deliver_abort: return base::invalid_argument(msg("action: required"));  // planned above, only written down, or a step itself
    }
    // One named branch must be there; of several, those that are up are served, and the others named by the coverage.
    const auto reachable = std::count_if(steps.begin(), steps.end(), [&](const OrderStep& step) { return up(nodes, step.node); });
    if (reachable == 0) return unreachable(nodes, steps.front().node, msg("the action runs on the node that owns the branch"));
    OrderPlan plan;
    plan.one_branch = branch.has_value();
    for (auto& step : steps) {
        if (up(nodes, step.node)) plan.steps.push_back(std::move(step));
        else plan.missed.push_back(step.node);
    }
    return plan;
}

bool forgetting_departs(const view::Transaction& transaction, const OrderPlan& plan) {
    const auto contradicts = [&](const OrderStep& step) { return view::contradicts(transaction, *transaction.branch(step.node)); };
    return transaction.decision == events::Outcome::none || std::ranges::any_of(plan.steps, contradicts);
}

bool closing_chooses_result(const view::Transaction& transaction) { return transaction.decision == events::Outcome::none; }

Text done_text(Action action, const std::vector<OrderStep>& steps) {
    std::vector<NodeId> nodes;
    for (const OrderStep& step : steps) nodes.push_back(step.node);
    const Text where = names_of(nodes);
    const bool ruled = !steps.empty() && forces_outcome(action) && steps.front().proof_lsn > 0;
    if (ruled) return msg("done: the outcome is %1. The result at %2 is now heuristic damage and can be compensated", action == Action::force_commit ? "COMMIT" : "ROLLBACK", where);
    switch (action) {
        case Action::abort: return msg("done: aborted by %1", where);
        case Action::force_commit: return msg("done: forced COMMIT at %1", where);
        case Action::force_rollback: return msg("done: forced ROLLBACK at %1", where);
        case Action::forget: return msg("done: forgotten at %1", where);
        case Action::retry: return msg("done: retried at %1", where);
        case Action::refuse: return msg("done: %1 has logged a NO vote", where);
        case Action::deliver: return msg("done: the logged decision was delivered to %1", where);
        case Action::compensate: return msg("done: compensated the heuristic damage at %1", where);
        case Action::note:
        case Action::claim:
        case Action::unmask:
        case Action::release_claim:
        case Action::approve_request:
        case Action::decline_request:
        case Action::deliver_commit:
        case Action::deliver_abort: break;
    }
    return msg("done");
}

}  // namespace indoubt::operators
