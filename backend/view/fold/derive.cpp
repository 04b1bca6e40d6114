// SPDX-License-Identifier: GPL-3.0-or-later
// A payment's state from its branches and the decision, as one rule: whatever is in doubt somewhere is not finished.
#include <algorithm>

#include "view/fold/awaited.h"
#include "view/fold/state.h"

namespace indoubt::view {

namespace {

// Another branch that is up and no longer (or not yet) in doubt can tell, or can refuse and so settle it.
bool a_peer_can_tell(const Transaction& tx, const Branch& asker, const std::vector<NodeRow>& nodes) {
    if (!tx.protocol.cooperative && !tx.orphaned) return false;
    for (const Branch& peer : tx.branches) {
        if (peer.node == asker.node || !peer.updater || !peer.enrolled || peer.in_doubt() || peer.phase == BranchPhase::read_only) continue;
        if (peer.heuristic != Heuristic::none) continue;  // an operator's choice is no knowledge
        for (const NodeRow& row : nodes)
            if (row.node == peer.node && row.state == NodeState::up) return true;
    }
    return false;
}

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
    tx.reason = first->node.name() + " voted NO: " + first->reason;
}

}  // namespace

bool is_among(const std::vector<std::uint64_t>& ascending, std::uint64_t slot) { return std::binary_search(ascending.begin(), ascending.end(), slot); }

void keep_among(std::vector<std::uint64_t>& ascending, std::uint64_t slot, bool in) {
    const auto place = std::lower_bound(ascending.begin(), ascending.end(), slot);
    const bool there = place != ascending.end() && *place == slot;
    if (in && !there) ascending.insert(place, slot);
    if (!in && there) ascending.erase(place);
}

void View::State::derive(Transaction& tx, Slot slot, std::int64_t hlc) {
    blame_refusal(tx);
    const bool was_open = tx.open();
    const std::int64_t was_in_doubt = tx.in_doubt_hlc;
    bool any_in_doubt = false, any_blocked = false;
    tx.in_doubt_hlc = 0;
    bool coordinator_up = true, looked = false;
    const bool aborts = tx.decision == Outcome::abort && tx.decision_durable;
    const auto& losses = books[node_index(tx.xid.coordinator)].losses;
    const bool never = losses && losses->cover(tx.xid, tx.xid.coordinator) && !tx.decision_durable;
    tx.orphaned = never && std::any_of(tx.branches.begin(), tx.branches.end(), [](const Branch& branch) { return branch.in_doubt(); });
    for (Branch& branch : tx.branches) {
        if (aborts) stop_waiting(slot, branch);  // the ABORT ends the wait, without a record of the branch's own
        bool blocked = false;
        if (branch.in_doubt()) {
            any_in_doubt = true;
            if (tx.in_doubt_hlc == 0 || branch.prepared_hlc < tx.in_doubt_hlc) tx.in_doubt_hlc = branch.prepared_hlc;
            if (!looked) {
                coordinator_up = is_up(tx.xid.coordinator);
                looked = true;
            }
            blocked = (!coordinator_up || branch.asked_hlc != 0 || tx.orphaned) && !a_peer_can_tell(tx, branch, nodes);
        }
        if (blocked != branch.blocked) branch.blocked_hlc = blocked ? hlc : 0;
        branch.blocked = blocked;
        any_blocked = any_blocked || blocked;
    }
    tx.heuristic = sum_of(tx);
    tx.damage = std::any_of(tx.branches.begin(), tx.branches.end(), [](const Branch& branch) { return branch.damage; });
    if (tx.damage && tx.payment) tx.damage_minor = events::in(tx.damages(), tx.payment->amount.currency);
    tx.state = state_of(tx, any_in_doubt, any_blocked, never);
    judge_request(tx, nodes, hlc);
    if (!late_votes.empty() && (tx.decision_durable || !tx.open())) late_votes.erase(slot);
    if (was_in_doubt != 0 && tx.in_doubt_hlc == 0) {
        FlowBucket* now = bucket(hlc);
        if (now) now->oldest_in_doubt_ns = std::max(now->oldest_in_doubt_ns, hlc - was_in_doubt);
    }

    if (was_open && !tx.open()) {
        close(tx, hlc);
        keep_pace(slot, tx);
    }
    if (!tx.open() && is_among(handed_over, slot)) {
        keep_among(handed_over, slot, false);
        if (tx.look_again_ns == 0) tx.look_again_ns = tx.ended_hlc;
    }
    const bool was_kept = is_among(notable, slot) || is_among(awaited, slot);
    const bool touched = tx.heuristic != Heuristic::none || tx.damage || tx.order;  // few are: all others need no look at their branches
    keep_among(notable, slot, touched && tx.forced_open());
    keep_among(awaited, slot, touched && waits_for_a_person(tx));
    const bool is_kept = is_among(notable, slot) || is_among(awaited, slot);
    if (!tx.open() && !is_kept && (was_open || was_kept)) finished.push_back(slot);
    if (awaited.size() > awaited_most) {
        const Slot oldest = awaited.front();
        awaited.erase(awaited.begin());
        if (!is_among(notable, oldest)) finished.push_back(oldest);
    }
    if (was_open && !tx.open()) {
        const auto place = std::lower_bound(open.begin(), open.end(), slot, [](Slot a, Slot b) { return (a & ~gone) < b; });
        if (place != open.end() && *place == slot) {
            *place |= gone;
            if (++open_gone * 2 > open.size() + 64) {
                std::erase_if(open, [](Slot one) { return (one & gone) != 0; });
                open_gone = 0;
            }
        }
    } else if (!was_open && tx.open()) {  // a lazy record was lost in a crash: it is in doubt again
        tx.ended_hlc = 0;
        const auto place = std::lower_bound(open.begin(), open.end(), slot, [](Slot a, Slot b) { return (a & ~gone) < b; });
        if (place != open.end() && (*place & ~gone) == slot) {
            *place = slot;
            --open_gone;
        } else {
            open.insert(place, slot);
        }
    }
}

// Over everywhere: since the last branch knew. Its event may have come here late.
void View::State::close(Transaction& tx, std::int64_t hlc) {
    tx.ended_hlc = std::max(hlc, tx.decided_hlc);
    for (const Branch& branch : tx.branches) tx.ended_hlc = std::max(tx.ended_hlc, branch.decided_hlc);
    if (tx.decision != Outcome::none) took(tx);
    if (tx.state == PaymentState::committed && !spells.empty()) answered(tx);
}

void View::State::retain() {
    while (finished.size() > retained_max) {
        const Slot slot = finished[0];
        finished.pop_front();
        if (!transactions.alive(slot)) continue;
        const Transaction& tx = *transactions.get(slot);
        if (tx.open() || is_among(notable, slot) || is_among(awaited, slot)) continue;  // it came back after a crash
        if (tx.payment)
            for (const auto& leg : tx.payment->legs)
                if (leg.moves_money()) accounts.forget(leg.node, leg.name(), tx.xid);
        transactions.erase(slot);
        ++dropped;
    }
}

}  // namespace indoubt::view
