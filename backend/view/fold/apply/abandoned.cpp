// SPDX-License-Identifier: GPL-3.0-or-later
// A payment is abandoned if its coordinator has forgotten it and no branch is in doubt, so that no node will ask for a decision.
// A view may lack records, so it concludes an abort only from a logged NO, or from a trace in which a Raft leader lacks a vote. Any other
// abandoned payment leaves the view without an outcome, and returns if a delayed PREPARE still reaches a branch. The read model, which
// reads whole logs, keeps those that are in a log.
#include <algorithm>

#include "engine/commit/declared.h"
#include "view/fold/apply/folds.h"

namespace indoubt::view {

namespace {

// Replayed events can be older than the state of the nodes, so the coordinator must have forgotten the payment by `hlc`.
bool is_forgotten(const FoldedTransaction& tx, const NodeTable& nodes, std::int64_t hlc) {
    const NodeRow* coordinator = nodes.find(tx.xid.coordinator);
    if (!coordinator || coordinator->state == NodeState::unreachable || !nodes.shape()) return false;
    const NodeTable::Observation seen = nodes.observation(coordinator->node);
    const bool restarted = tx.xid.incarnation < coordinator->incarnation && seen.started_hlc != 0 && seen.started_hlc <= hlc;
    const std::int64_t role_hlc = std::max(seen.election_hlc, seen.term_hlc);
    const bool deposed = role_hlc != 0 && role_hlc <= hlc && (tx.begun_hlc < role_hlc || !tx.whole_payment);
    if ((!restarted && !deposed) || !nodes.shape()->manages(coordinator->node)) return false;
    const commit::Declared& protocol = commit::declared_of((tx.protocol.name.empty() ? nodes.shape()->protocol : tx.protocol).name);
    if (protocol.replicates) return true;  // A Raft replica resumes nothing from its BEGIN.
    return restarted && !tx.seen.begin;
}

// An operator can also request a refusal from a node whose vote is not needed.
bool prevents_commit(const Branch& branch) {
    return branch.vote == Vote::no && branch.decided_lsn != 0 &&
           (branch.refusal != Refusal::asked_to_refuse || (branch.enrolled && branch.updater));
}

// The payment was traced from its submission, which precedes its BEGIN.
bool leader_lacked_a_vote(const FoldedTransaction& tx) {
    return commit::declared_of(tx.protocol.name).replicates && tx.seen.begin && tx.begun_hlc < tx.seen.first_hlc &&
           std::ranges::any_of(tx.branches, [](const Branch& branch) { return branch.updater && branch.vote == Vote::none; });
}

}  // namespace

void PaymentLifecycle::end_if_abandoned(Slot slot, std::int64_t hlc) {
    const FoldedTransaction& seen = *m_payments.get(slot);
    if (seen.state != PaymentState::active && seen.state != PaymentState::preparing) return;
    if (!is_forgotten(seen, m_nodes, hlc) || m_logs.may_have_lost(seen.xid.coordinator, seen.xid)) return;
    const auto may_be_voting = [&](const Branch& branch) {
        const NodeRow* row = m_nodes.find(branch.node);
        if (!row || row->state == NodeState::unreachable || row->state == NodeState::unknown) return true;
        if (branch.waiting && branch.waiting_hlc >= m_nodes.observation(branch.node).started_hlc) return true;
        return m_logs.may_have_lost(branch.node, seen.xid) || std::ranges::any_of(m_logs.unsynced(branch.node), [&](const auto& one) {
                   return one.record->xid == seen.xid && one.forced;
               });
    };
    if (std::ranges::any_of(seen.branches, may_be_voting)) return;
    m_changed.push_back(seen.xid);
    FoldedTransaction& tx = m_payments.edit(slot);
    for (Branch& branch : tx.branches) m_locks.stop_waiting(slot, branch);
    if (std::ranges::none_of(tx.branches, prevents_commit)) {
        if (!leader_lacked_a_vote(tx)) {
            m_locks.finish(slot);
            return m_payments.drop_open(slot);
        }
        tx.refusal = Refusal::coordinator_restart;
        tx.reason = msg("the coordinator failed or was replaced before any branch had prepared");
        hlc = tx.seen.first_hlc;  // As in the read model, it ends with its last record.
    }
    tx.decision = Outcome::abort;
    tx.decision_durable = true;
    decided(tx, Outcome::abort, hlc);
    derive(tx, slot, hlc);
}

}  // namespace indoubt::view
