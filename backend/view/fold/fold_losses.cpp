// SPDX-License-Identifier: GPL-3.0-or-later
// A disk that no longer has what it had reported as written: its node has forgotten that, and so does the view.
#include <algorithm>
#include <set>

#include "view/fold/decision_record.h"
#include "view/fold/state.h"

namespace indoubt::view {

namespace {

void forget_decision(Branch& branch) {
    branch.heuristic = Heuristic::none;
    branch.damage = branch.heard = branch.decided_on_disk = false;
    branch.damage_minor = 0;
    branch.closed_by.reset();
    branch.decided_lsn = 0;
    branch.decided_hlc = 0;
}

// The coordinator's record is gone. What a branch has written of the decision proves it still.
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

// Of the records that a node has written of a payment, the newest.
static std::uint64_t newest_lsn(const Branch& branch) { return std::max({branch.prepared_lsn, branch.stand_lsn, branch.decided_lsn}); }

void View::State::forget_after(NodeId id, std::uint64_t lsn, std::int64_t hlc) {
    for (std::size_t i = 0; i < transactions.size(); ++i) {
        const Transaction& seen = *transactions.at(i);
        const Branch* known = seen.branch(id);
        const bool decision = seen.decided_at == id && seen.decision_lsn > lsn;
        const bool pre_committed = seen.xid.coordinator == id && seen.pre_committed_lsn > lsn;
        if (!decision && !pre_committed && (!known || newest_lsn(*known) <= lsn)) continue;
        const Slot slot = transactions.find(seen.xid);
        Transaction& tx = transactions.edit(slot);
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
        tx.last_event = id.name() + " has lost its records";
        if (changed) changed->push_back(tx.xid);
        derive(tx, slot, hlc);
    }
}

void View::State::hold_unheard(NodeId id, const std::vector<events::AccountLine>& lines, std::int64_t hlc,
                               const std::function<void(const events::AccountLine&)>& set) {
    std::set<std::string> unheard;
    for (const auto& line : lines) {
        if (books[node_index(id)].losses && !accounts.find(id, line.name())) unheard.insert(line.name());
        set(line);
    }
    if (unheard.empty()) return;
    for (const Slot slot : open) {
        if (slot & gone) continue;
        const Transaction& tx = *transactions.get(slot);
        const Branch* branch = tx.branch(id);
        if (!branch || !branch->locked || !tx.payment) continue;
        for (const auto& leg : tx.payment->legs)
            if (leg.node == id && events::takes(leg.kind) && unheard.contains(leg.name()))
                accounts.hold(id, leg.name(), leg.amount.minor, hlc);
    }
}

}  // namespace indoubt::view
