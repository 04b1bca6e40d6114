// SPDX-License-Identifier: GPL-3.0-or-later
// A payment's state from its branches and the decision, as one rule: whatever is in doubt somewhere is not finished.
#include <algorithm>

#include "base/text.h"
#include "engine/commit/declared.h"
#include "view/fold/causes/blocking_facts.h"
#include "view/fold/apply/folds.h"
#include "view/fold/outcomes/force_request.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/xa.h"

namespace indoubt::view {

namespace {

// Sum over the branches, in the words of XA: mixed once two directions are known or a branch contradicts the decision,
// hazard while a forced branch stands beside one whose end nobody knows.
Heuristic sum_of(const Transaction& tx) {
    bool forced = false, commits = false, aborts = false, unknown = false;
    for (const Branch& branch : tx.branches) {
        forced = forced || branch.heuristic != Heuristic::none;
        if (branch.heuristic == Heuristic::commit) commits = true;
        else if (branch.heuristic == Heuristic::rollback) aborts = true;
        else if (branch.phase == BranchPhase::committed) commits = true;
        else if (branch.phase == BranchPhase::aborted && branch.enrolled) aborts = true;
        else if (branch.phase == BranchPhase::prepared) unknown = true;
    }
    if (!forced) return Heuristic::none;
    if (tx.decision != Outcome::none && tx.decision_durable) {
        (tx.decision == Outcome::commit ? commits : aborts) = true;
        unknown = false;
    }
    if (commits && aborts) return Heuristic::mixed;
    if (unknown) return Heuristic::hazard;
    return commits ? Heuristic::commit : Heuristic::rollback;
}

// `never`: the coordinator's records are gone, so no decision will come any more.
PaymentState state_of(const Transaction& tx, bool any_in_doubt, bool any_blocked, bool never) {
    const bool known = tx.decision != Outcome::none && tx.decision_durable;
    if (any_in_doubt) {
        if (any_blocked) return PaymentState::blocked;
        if (!known) return PaymentState::in_doubt;
        return tx.decision == Outcome::commit ? PaymentState::committing : PaymentState::aborting;
    }
    if (known && tx.decision == Outcome::abort) return PaymentState::aborted;
    const auto is_done = [](const Branch& branch) {
        if (!branch.updater || branch.heuristic != Heuristic::none || (!branch.enrolled && branch.phase == BranchPhase::aborted)) return true;
        return branch.phase == BranchPhase::committed || branch.phase == BranchPhase::read_only || branch.phase == BranchPhase::forgotten;
    };
    if (known) {
        const bool all = tx.ended || std::all_of(tx.branches.begin(), tx.branches.end(), is_done);
        return all ? PaymentState::committed : PaymentState::committing;
    }
    // Nobody knows a decision, and no branch waits for one: operators have completed them. How it really ends is as unknown as before.
    const bool forced = tx.heuristic != Heuristic::none;
    if (forced) {
        const bool forgotten = std::all_of(tx.branches.begin(), tx.branches.end(), [](const Branch& b) { return b.heuristic == Heuristic::none || b.phase == BranchPhase::forgotten; });
        const bool commit = tx.heuristic == Heuristic::commit || tx.heuristic == Heuristic::mixed;
        if (forgotten || (never && std::all_of(tx.branches.begin(), tx.branches.end(), is_done))) return commit ? PaymentState::committed : PaymentState::aborted;
        return PaymentState::in_doubt;
    }
    if (tx.ended) return PaymentState::committed;  // all read-only: there was nothing to decide
    return tx.branches.empty() ? PaymentState::active : PaymentState::preparing;
}

// The first record that made a commit impossible says why. A coordinator that comes back later only presumes the abort, and a branch that is
// told of it knows no reason.
void blame_refusal(Transaction& tx) {
    if (tx.decision != Outcome::abort || (tx.refusal != Refusal::none && tx.refusal != Refusal::coordinator_restart)) return;
    const Branch* first = nullptr;
    for (const Branch& branch : tx.branches)
        if (branch.vote == Vote::no && branch.decided_lsn != 0 && branch.decided_hlc <= tx.decided_hlc && (!first || branch.decided_hlc < first->decided_hlc)) first = &branch;
    if (!first) return;
    tx.refusal = first->refusal;
    tx.reason = msg("%1 voted NO: %2", first->node.name(), first->reason);
}

// A COMMIT proves that every branch has prepared. If a reachable node shows nothing of it, then its branch finished and left the view before
// the late events of an unreachable node arrived.
bool rest_was_evicted(const Transaction& tx, const NodeTable& nodes, const NodeLogs& logs) {
    const auto delayed = [&](const NodeRow& row) { return row.state == NodeState::unreachable || tx.begun_hlc < row.reachable_hlc; };
    const auto awaited = [&](const Branch& branch) {
        if (!branch.updater || branch.decided_hlc != 0) return false;
        const NodeRow* row = nodes.find(branch.node);
        return (row && row->state == NodeState::unreachable) || logs.may_have_lost(branch.node, tx.xid);
    };
    return std::ranges::any_of(nodes.rows(), delayed) && std::ranges::none_of(tx.branches, awaited);
}

}  // namespace

void PaymentLifecycle::derive(Transaction& tx, Slot slot, std::int64_t hlc) {
    blame_refusal(tx);
    const bool was_open = tx.open();
    const std::int64_t was_in_doubt = tx.in_doubt_hlc;
    bool any_in_doubt = false, any_blocked = false;
    tx.in_doubt_hlc = 0;
    const bool aborts = tx.decision == Outcome::abort && tx.decision_durable;
    m_nodes.edit(tx.xid.coordinator);  // A payment may be the first mention of its coordinator.
    const bool never = !tx.decision_durable && m_logs.may_have_lost(tx.xid.coordinator, tx.xid);
    tx.orphaned = never && std::any_of(tx.branches.begin(), tx.branches.end(), [](const Branch& branch) { return branch.in_doubt(); });
    for (Branch& branch : tx.branches) {
        if (aborts) m_locks.stop_waiting(slot, branch);  // the ABORT ends the wait, without a record of the branch's own
        bool blocked = false;
        if (branch.in_doubt()) {
            any_in_doubt = true;
            if (tx.in_doubt_hlc == 0 || branch.prepared_hlc < tx.in_doubt_hlc) tx.in_doubt_hlc = branch.prepared_hlc;
            blocked = branch.booking == Outcome::none && is_blocked(*m_payments.get(slot), branch, m_nodes, m_faults);
        }
        if (blocked != branch.blocked) branch.blocked_hlc = blocked ? hlc : 0;
        branch.blocked = blocked;
        any_blocked = any_blocked || blocked;
    }
    tx.heuristic = sum_of(tx);
    tx.damage = std::any_of(tx.branches.begin(), tx.branches.end(), [](const Branch& branch) { return branch.damage; });
    if (tx.damage && tx.payment) tx.damage_minor = events::in(tx.damages(), tx.payment->amount.currency);
    tx.state = state_of(tx, any_in_doubt, any_blocked, never);
    if (tx.state == PaymentState::committing && !any_in_doubt && rest_was_evicted(tx, m_nodes, m_logs)) tx.state = PaymentState::committed;
    judge_request(tx, m_nodes.rows(), hlc);
    if (tx.decision_durable || !tx.open()) m_causes.drop_late_vote(slot);
    if (was_in_doubt != 0 && tx.in_doubt_hlc == 0) m_flow.count_doubt(was_in_doubt, hlc);
    if (was_open && !tx.open()) close(tx, slot, hlc);
    m_payments.reclassify(tx, slot, was_open);
}

// Over everywhere: since the last branch knew. Its event may have come here late.
void PaymentLifecycle::close(Transaction& tx, Slot slot, std::int64_t hlc) {
    tx.ended_hlc = std::max(hlc, tx.decided_hlc);
    for (const Branch& branch : tx.branches) tx.ended_hlc = std::max(tx.ended_hlc, branch.decided_hlc);
    if (tx.decision != Outcome::none) m_flow.count_end(tx);
    if (tx.state == PaymentState::committed) m_causes.answered(tx);
    m_pace.observe(tx, m_locks.finish(slot), m_nodes, m_causes);
}

void PaymentLifecycle::decided(Transaction& tx, Outcome outcome, std::int64_t hlc) {
    if (tx.decided_hlc != 0) return;
    tx.decided_hlc = hlc;
    if (outcome == Outcome::commit) {  // it has all votes
        m_nodes.heard_from(answer_at(tx), tx);
        for (const Branch& branch : tx.branches)
            if (branch.vote != Vote::none) m_nodes.heard_from(branch.node, tx);
    }
    m_flow.count_decision(outcome, kind_of(tx.xid), hlc);
}

// No information at the coordinator means abort: the presumption that gives the protocol its name.
void PaymentLifecycle::never_began(Transaction& tx, std::int64_t hlc) {
    const bool alone = !m_nodes.shape() || m_nodes.shape()->managers().size() == 1;  // else the other managers may know, and decide, without it
    if (!alone || tx.decision_durable) return;
    if (commit::declared_of(tx.protocol.name).uses_store) return;  // etcd may hold a COMMIT that the coordinator's log lacks.
    tx.decision = Outcome::abort;
    tx.decision_durable = true;
    tx.decided_at = tx.xid.coordinator;
    tx.refusal = Refusal::coordinator_restart;
    tx.reason = msg("the coordinator crashed before it logged this payment");
    tx.last_event = msg("lost when %1 crashed", tx.xid.coordinator.name());
    decided(tx, Outcome::abort, hlc);
}

void PaymentLifecycle::node_changed(NodeId id, std::int64_t hlc) {
    for (Slot slot : m_payments.open_slots()) {
        const Transaction& seen = *m_payments.get(slot);
        if (seen.xid.coordinator != id && !seen.branch(id) && !seen.request && !commit::declared_of(seen.protocol.name).decides_elsewhere) continue;
        m_changed.push_back(seen.xid);
        derive(m_payments.edit(slot), slot, hlc);
    }
}

void PaymentLifecycle::links_changed(std::int64_t hlc) {
    for (Slot slot : m_payments.open_slots()) {
        if (m_payments.get(slot)->in_doubt_hlc == 0) continue;
        m_changed.push_back(m_payments.get(slot)->xid);
        derive(m_payments.edit(slot), slot, hlc);
    }
}

}  // namespace indoubt::view
