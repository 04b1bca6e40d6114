// SPDX-License-Identifier: GPL-3.0-or-later
// Removes from the view the records that a disk has lost after reporting them as synced.
#include <algorithm>
#include <set>

#include "base/text.h"
#include "view/fold/apply/folds.h"
#include "view/fold/outcomes/decision_record.h"

namespace indoubt::view {

namespace {

void forget_decision(Branch& branch) {
    branch.heuristic = Heuristic::none;
    branch.damage = branch.heard = branch.decided_on_disk = branch.ended_externally = false;
    branch.damage_minor = 0;
    branch.closed_by.reset();
    branch.decided_lsn = 0;
    branch.decided_hlc = 0;
}

// The coordinator's record is gone, but a branch's decision record still proves the outcome.
void lose_decision(Transaction& tx) {
    tx.decision_on_disk = false;
    const auto left = decision_record(tx);
    const DecisionRecord record = left.value_or(DecisionRecord{});
    tx.decision = record.outcome;
    tx.decided_at = record.node;
    tx.decision_lsn = record.lsn;
    tx.decision_on_disk = tx.decision_durable = left.has_value();
}

}  // namespace

// The LSN of the branch's newest record.
static std::uint64_t newest_lsn(const Branch& branch) { return std::max({branch.prepared_lsn, branch.stand_lsn, branch.decided_lsn}); }

void RecordFold::forget_after(NodeId id, std::uint64_t lsn, std::int64_t hlc) {
    for (std::size_t i = 0; i < m_payments.size(); ++i) {
        const Transaction& seen = *m_payments.at(i);
        const Branch* known = seen.branch(id);
        const bool decision = seen.decided_at == id && seen.decision_lsn > lsn;
        const bool pre_committed = seen.xid.coordinator == id && seen.pre_committed_lsn > lsn;
        if (!decision && !pre_committed && (!known || newest_lsn(*known) <= lsn)) continue;
        const Slot slot = m_payments.find(seen.xid);
        Transaction& tx = m_payments.edit(slot);
        if (known && newest_lsn(*known) > lsn) {
            Branch& branch = branch_of(tx, id);
            if (branch.decided_lsn > lsn) forget_decision(branch);
            if (branch.prepared_lsn > lsn) {
                branch.prepared_lsn = 0;
                branch.prepared_hlc = 0;
            }
            if (branch.stand_lsn > lsn) {
                branch.stand = Branch::Stand::none;
                branch.stand_lsn = 0;
            }
            set_phase(tx, branch, branch.prepared_lsn != 0 ? BranchPhase::prepared : BranchPhase::none, hlc);
        }
        if (decision) lose_decision(tx);
        if (pre_committed) {
            tx.pre_committed = false;
            tx.pre_committed_lsn = 0;
        }
        tx.ended = false;
        tx.last_event = msg("%1 has lost its records", id.name());
        m_changed.push_back(tx.xid);
        m_lifecycle.derive(tx, slot, hlc);
    }
}

void RecordFold::hold_unheard(NodeId id, const std::vector<events::AccountLine>& lines, std::int64_t hlc,
                              const std::function<void(const events::AccountLine&)>& set) {
    std::set<std::string> unheard;
    for (const auto& line : lines) {
        if (m_logs.has_losses(id) && !m_accounts.find(id, line.name())) unheard.insert(line.name());
        set(line);
    }
    if (unheard.empty()) return;
    for (const Slot slot : m_payments.open_slots()) {
        const Transaction& tx = *m_payments.get(slot);
        const Branch* branch = tx.branch(id);
        if (!branch || !branch->locked || !tx.payment) continue;
        for (const auto& leg : tx.payment->legs)
            if (leg.node == id && events::takes(leg.kind) && unheard.contains(leg.name()))
                m_accounts.hold(id, leg.name(), leg.amount.minor, hlc);
    }
}

}  // namespace indoubt::view
