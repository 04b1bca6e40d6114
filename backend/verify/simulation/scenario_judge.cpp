// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/scenario_judge.h"

#include <algorithm>

#include "base/text.h"
#include "verify/checks/trace.h"
#include "verify/simulation/labels.h"
#include "view/fold/view.h"

namespace indoubt::simulation {

namespace {

using events::EventKind;
using events::Heuristic;
using events::Outcome;
using view::BranchPhase;

std::string state_of(const view::Branch& branch, const view::Transaction& transaction) {
    switch (branch.phase) {
        case BranchPhase::none: return "none";
        case BranchPhase::active: return "active";
        case BranchPhase::prepared: return branch.stand == view::Branch::Stand::pre_committed ? "pre-committed" : "prepared";
        case BranchPhase::committed: return "committed";
        case BranchPhase::aborted: return "aborted";
        case BranchPhase::forgotten: return "forgotten";
        case BranchPhase::read_only: break;  // it has left; the decision is all there is to say of it
    }
    return transaction.decision == Outcome::commit ? "committed" : transaction.decision == Outcome::abort ? "aborted" : "none";
}

// A record of this branch or of the coordinator's half is on the disk of its node, or was until that lost it.
bool forgotten(const std::vector<checks::Written>& records, NodeId node) {
    const auto at = [&](const checks::Written& w) { return w.node == node && w.durable != checks::never; };
    return std::any_of(records.begin(), records.end(), at) && std::none_of(records.begin(), records.end(), [&](const checks::Written& w) { return at(w) && w.gone == checks::never; });
}

// The coordinator's own decision, or the common outcome once the payment has finished. A coordinator that is down or still
// pre-committed has not heard of that end.
std::string coordinator_state(const view::Transaction& transaction, const checks::Story& story, const World& world) {
    for (const checks::Written& decision : story.decisions)  // its own record counts, even where a backup has decided otherwise
        if (decision.node == transaction.xid.coordinator && decision.record->coordinator && decision.durable != checks::never && decision.gone == checks::never)
            return decision.record->outcome == Outcome::commit ? "committed" : "aborted";
    const runtime::Core* core = world.core(transaction.xid.coordinator);
    const commit::Machine* machine = core ? core->instance(transaction.xid, true) : nullptr;
    const bool unaware = machine ? machine->phase() == commit::Phase::pre_committed : !core && transaction.pre_committed && !transaction.ended;
    const bool decided = transaction.decision_durable && transaction.decided_at == transaction.xid.coordinator;
    const bool over = transaction.decision != Outcome::none && !transaction.open() && !unaware;
    if (decided || over) return transaction.decision == Outcome::commit ? "committed" : "aborted";
    if (transaction.pre_committed) return "pre-committed";
    return forgotten(story.begins, transaction.xid.coordinator) ? "none" : "active";
}

std::string outcome_of(const view::Transaction& transaction, const checks::Story& story) {
    bool committed = false, aborted = false, in_doubt = false, lost = false;
    for (const view::Branch& branch : transaction.branches) {
        lost = lost || (branch.phase == BranchPhase::none && forgotten(story.prepared, branch.node));
        const bool forced = branch.heuristic != Heuristic::none;
        committed = committed || branch.phase == BranchPhase::committed || branch.heuristic == Heuristic::commit;
        aborted = aborted || (branch.phase == BranchPhase::aborted && !forced) || branch.heuristic == Heuristic::rollback;
        in_doubt = in_doubt || (branch.phase == BranchPhase::prepared && !forced);
    }
    if (transaction.damage || (committed && aborted)) return "mixed";
    // Its disk had taken the YES of this branch, and lost it: it will never do its part.
    if (lost && (committed || (transaction.decision == Outcome::commit && transaction.decision_durable))) return "mixed";
    if (in_doubt) return "in-doubt";
    if (committed || (transaction.decision == Outcome::commit && (transaction.decision_durable || transaction.ended))) return "committed";
    if (aborted || transaction.decision == Outcome::abort) return "aborted";
    return "in-doubt";
}

TransactionResult result_of(const view::Transaction& transaction, const checks::Story& story, World& world) {
    TransactionResult result;
    result.xid = transaction.xid;
    if (transaction.payment) result.reference = events::best_reference(*transaction.payment);
    result.outcome = outcome_of(transaction, story);
    result.reason = transaction.reason.english();
    BranchResult coordinator;
    coordinator.node = transaction.xid.coordinator;
    coordinator.state = coordinator_state(transaction, story, world);
    coordinator.heuristic = events::word(transaction.heuristic);
    result.nodes.push_back(std::move(coordinator));
    for (const view::Branch& branch : transaction.branches) {
        BranchResult node;
        node.node = branch.node;
        node.state = state_of(branch, transaction);
        node.blocked = blocked(world, branch.node, transaction.xid);
        node.heuristic = events::word(branch.damage ? Heuristic::mixed : branch.heuristic);
        result.blocked = result.blocked || node.blocked;
        result.nodes.push_back(std::move(node));
    }
    return result;
}

std::string cost_words(const checks::Cost& cost) {
    return std::to_string(cost.messages) + " messages, " + std::to_string(cost.delays) + " delays, " + std::to_string(cost.forced_writes) + " forced writes";
}

// What no protocol promises for, or not this one, and what it was here.
std::vector<std::string> fallen_assumptions(const checks::Trace& trace, const std::string& protocol) {
    std::vector<std::string> fallen;
    std::map<checks::Index, std::vector<Text>> lost;  // by the restart that missed them
    for (const auto& [append, restart] : trace.gone()) {
        const Text word = base::verbatim(events::word(*trace[append].record()));
        if (auto& words = lost[restart]; std::find(words.begin(), words.end(), word) == words.end()) words.push_back(word);
    }
    for (const auto& [restart, words] : lost) fallen.push_back(trace[restart].node.name() + "'s disk lost " + base::join_and(words).english() + ", which it had reported as synced");
    const auto found = commit::find_protocol(protocol);
    if (!found || (*found)->assumptions.empty()) return fallen;
    for (checks::Index i = 0; i < trace.size(); ++i) {
        const EventKind kind = trace[i].kind;
        if (kind != EventKind::drop && kind != EventKind::hold && kind != EventKind::suspend) continue;
        fallen.push_back(protocol + " assumes: " + std::string((*found)->assumptions) + ". Violated by: " + events::title(trace[i]).english() + " at " + trace[i].node.name());
        break;
    }
    return fallen;
}

// One expectation may ask several things; each becomes a line of its own.
class Judge {
  public:
    Judge(const view::View& view, const std::map<std::string, Xid>& payments, const std::map<std::string, std::string>& refused, ScenarioResult& result)
        : m_view(view), m_payments(payments), m_refused(refused), m_result(result) {}

    void expect(const PlannedExpectation& e) {
        if (!e.violates.empty()) expect_violation(e.violates);
        if (!e.account.empty()) expect_account(e);
        if (e.reference.empty()) return;
        const auto xid = m_payments.find(e.reference);
        const TransactionResult* transaction = nullptr;
        if (xid != m_payments.end())
            for (const TransactionResult& candidate : m_result.transactions)
                if (candidate.xid == xid->second) transaction = &candidate;
        if (!transaction) return tell(e.reference + " is submitted", false, "it was never submitted");
        if (e.node.empty()) expect_payment(e, *transaction);
        else expect_branch(e, *transaction);
        if (e.order_refused.empty()) return;
        const auto answer = m_refused.find(e.reference);
        const bool fits = answer != m_refused.end() && answer->second.find(e.order_refused) != std::string::npos;
        tell("the action on " + e.reference + " is rejected: \"" + e.order_refused + "\"", fits, answer == m_refused.end() ? "it was executed" : answer->second);
    }

  private:
    void tell(std::string text, bool holds, const std::string& found) { m_result.expectations.push_back({std::move(text), holds, holds ? "" : found}); }
    void same(const std::string& head, const std::string& wanted, const std::string& found) {
        if (!wanted.empty()) tell(head + wanted, wanted == found, found);
    }
    void expect_violation(const std::string& name) {
        m_result.expected_violations.push_back(name);
        const auto violated = [&](const checks::CheckResult& check) { return check.name == name && !check.holds; };
        tell(name + " is violated", std::ranges::any_of(m_result.invariants, violated), "it holds");
    }
    // Results call a pre-aborted branch prepared.
    bool pre_aborted(const Xid& xid, NodeId node) const {
        const auto transaction = m_view.find(xid);
        return transaction && std::ranges::any_of(transaction->branches, [&](const view::Branch& branch) {
                   return branch.node == node && branch.phase == BranchPhase::prepared && branch.stand == view::Branch::Stand::pre_aborted;
               });
    }
    void expect_payment(const PlannedExpectation& e, const TransactionResult& transaction) {
        same(e.reference + " ends ", e.outcome, transaction.outcome);
        if (!e.blocked.empty()) tell(e.reference + (e.blocked == "yes" ? " is blocked" : " is not blocked"), transaction.blocked == (e.blocked == "yes"), transaction.blocked ? "blocked" : "not blocked");
        same(e.reference + " has the heuristic outcome: ", e.heuristic, transaction.nodes.front().heuristic);
        if (!e.refusal.empty()) tell(e.reference + " is aborted with the reason: " + e.refusal, transaction.reason.find(e.refusal) != std::string::npos || refusal_of(transaction.xid) == e.refusal, transaction.reason);
        if (e.cost) tell(e.reference + " costs " + cost_words(*e.cost), *e.cost == transaction.cost, cost_words(transaction.cost));
    }
    std::string refusal_of(const Xid& xid) const {
        const auto transaction = m_view.find(xid);
        return transaction ? std::string(events::word(transaction->refusal)) : "";
    }
    void expect_branch(const PlannedExpectation& e, const TransactionResult& transaction) {
        const auto node = std::find_if(transaction.nodes.begin(), transaction.nodes.end(), [&](const BranchResult& b) { return b.node == e.node; });
        const std::string at = e.reference + " at " + e.node.name();
        if (node == transaction.nodes.end()) return tell(at + " is a branch", false, "it is not enrolled");
        same(at + " is ", e.state, e.state == "pre-aborted" && pre_aborted(transaction.xid, e.node) ? e.state : node->state);
        if (!e.blocked.empty()) tell(at + (e.blocked == "yes" ? " is blocked" : " is not blocked"), node->blocked == (e.blocked == "yes"), node->blocked ? "blocked" : "not blocked");
        same(at + " has the heuristic outcome: ", e.heuristic, node->heuristic);
    }
    void expect_account(const PlannedExpectation& e) {
        const auto row = m_view.account(e.node, e.account);
        const std::string head = e.account + " at " + e.node.name() + " has ";
        if (!row) return tell(head + "money", false, "it was never opened");
        if (e.balance) tell(head + base::text(*e.balance, true), row->posted_minor == e.balance->minor, base::text({row->posted_minor, row->currency}, true));
        if (e.on_hold) tell(head + base::text(*e.on_hold, true) + " on hold", row->held_minor == e.on_hold->minor, base::text({row->held_minor, row->currency}, true));
    }

    const view::View& m_view;
    const std::map<std::string, Xid>& m_payments;
    const std::map<std::string, std::string>& m_refused;
    ScenarioResult& m_result;
};

}  // namespace

void judge(const std::vector<PlannedExpectation>& expectations, World& world, const std::map<std::string, Xid>& payments, const std::map<std::string, std::string>& orders_refused,
           ScenarioResult& result) {
    view::View view;
    for (const Event& event : result.trace) view.fold(event);
    const checks::Trace trace(result.trace);
    for (const checks::Story& story : trace.stories()) {
        auto transaction = view.find(story.xid);
        if (!transaction) {  // The view drops a payment that its coordinator has forgotten, but a result lists every payment.
            view::View alone;
            for (const checks::Index i : story.events) alone.fold(trace[i]);
            transaction = alone.find(story.xid);
        }
        if (!transaction) continue;
        result.transactions.push_back(result_of(*transaction, story, world));
        result.transactions.back().cost = checks::cost_of(trace, story);
        result.cost += result.transactions.back().cost;
    }
    result.fallen = fallen_assumptions(trace, world.protocol().name);
    Judge judge(view, payments, orders_refused, result);
    for (const PlannedExpectation& expectation : expectations) judge.expect(expectation);
}

}  // namespace indoubt::simulation
