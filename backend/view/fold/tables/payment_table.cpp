// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/tables/payment_table.h"

#include <algorithm>

namespace indoubt::view {

static bool is_among(const std::vector<std::uint64_t>& ascending, std::uint64_t slot) {
    return std::binary_search(ascending.begin(), ascending.end(), slot);
}

static void keep_among(std::vector<std::uint64_t>& ascending, std::uint64_t slot, bool in) {
    const auto place = std::lower_bound(ascending.begin(), ascending.end(), slot);
    const bool there = place != ascending.end() && *place == slot;
    if (in && !there) ascending.insert(place, slot);
    if (!in && there) ascending.erase(place);
}

Slot PaymentTable::find_or_add(const Xid& xid, std::int64_t hlc) {
    Slot slot = find(xid);
    if (slot != none) return slot;
    slot = append(xid);
    edit(slot).begun_hlc = hlc;
    m_open.push_back(slot);
    return slot;
}

std::vector<Slot> PaymentTable::open_slots() const {
    std::vector<Slot> slots;
    slots.reserve(m_open.size() - m_open_gone);
    for (Slot slot : m_open)
        if (!(slot & gone)) slots.push_back(slot);
    return slots;
}

void PaymentTable::reclassify(Transaction& tx, Slot slot, bool was_open) {
    update_indexes(slot);
    if (!tx.open() && !get(slot)->seen.begin) mark(slot);
    if (!tx.open() && is_among(m_handed_over, slot)) {
        keep_among(m_handed_over, slot, false);
        if (tx.look_again_ns == 0) tx.look_again_ns = tx.ended_hlc;
    }
    const bool was_kept = is_among(m_forced, slot);
    const bool touched = tx.heuristic != Heuristic::none || tx.damage || tx.order;  // Rare, so most payments skip the scans below.
    keep_among(m_forced, slot, touched && tx.forced_open());
    const bool is_kept = is_among(m_forced, slot);
    if (!tx.open() && !is_kept && (was_open || was_kept)) m_finished.push_back(slot);
    if (was_open && !tx.open()) {
        const auto place = std::lower_bound(m_open.begin(), m_open.end(), slot, [](Slot a, Slot b) { return (a & ~gone) < b; });
        if (place != m_open.end() && *place == slot) {
            *place |= gone;
            if (++m_open_gone * 2 > m_open.size() + 64) {
                std::erase_if(m_open, [](Slot one) { return (one & gone) != 0; });
                m_open_gone = 0;
            }
        }
    } else if (!was_open && tx.open()) {  // A lazy record was lost in a crash, so it is in doubt again.
        tx.ended_hlc = 0;
        const auto place = std::lower_bound(m_open.begin(), m_open.end(), slot, [](Slot a, Slot b) { return (a & ~gone) < b; });
        if (place != m_open.end() && (*place & ~gone) == slot) {
            *place = slot;
            --m_open_gone;
        } else {
            m_open.insert(place, slot);
        }
    }
}

void PaymentTable::evict(AccountTable& accounts) {
    while (m_finished.size() > m_retained_max) {
        const Slot slot = m_finished[0];
        m_finished.pop_front();
        if (!alive(slot)) continue;
        const Transaction& tx = *get(slot);
        if (tx.open() || is_among(m_forced, slot)) continue;  // It was reopened after a crash.
        drop(accounts, slot);
    }
}

void PaymentTable::drop(AccountTable& accounts, Slot slot) {
    const Transaction& tx = *get(slot);
    if (tx.payment)
        for (const auto& leg : tx.payment->legs)
            if (leg.moves_money()) accounts.forget(leg.node, leg.name(), tx.xid);
    omit(tx.changed_hlc());
    remove(slot);
}

void PaymentTable::drop_fragments(AccountTable& accounts, std::int64_t until_hlc) {
    const auto unseen = [](const Branch& branch) { return branch.updater && branch.prepared_hlc == 0 && branch.decided_hlc == 0; };
    std::vector<Slot> fragments;
    for (std::size_t i = 0; i < size(); ++i) {
        const FoldedTransaction& tx = *at(i);
        const bool only_messages =
            tx.open() && !tx.payment && tx.seen.first_hlc == 0;  // A repeated message can be much newer than its payment.
        if ((tx.begun_hlc > until_hlc && !only_messages) || tx.in_doubt_hlc != 0 || tx.waiting() || tx.forced_open()) continue;
        if (tx.open() && tx.decision_durable) continue;  // It waits for a node that is still unreachable.
        if (tx.open() || !tx.seen.begin || std::ranges::any_of(tx.branches, unseen)) fragments.push_back(find(tx.xid));
    }
    std::erase_if(m_open, [&](Slot slot) { return is_among(fragments, slot); });
    for (const Slot slot : fragments) drop(accounts, slot);
}

void PaymentTable::drop_unlogged(const NodeRow& coordinator) {
    for (const Slot slot : open_slots()) {
        const FoldedTransaction& tx = *get(slot);
        const bool crashed = tx.xid.incarnation < coordinator.incarnation || coordinator.state == NodeState::down;
        const bool unprepared = tx.state == PaymentState::active || tx.state == PaymentState::preparing;
        if (tx.xid.coordinator != coordinator.node || !crashed || !unprepared || tx.seen.begin || tx.waiting()) continue;
        drop_open(slot);
    }
}

void PaymentTable::drop_open(Slot slot) {
    std::erase(m_open, slot);
    remove(slot);
}

void PaymentTable::set_handed_over(Slot slot, bool handed_over) { keep_among(m_handed_over, slot, handed_over); }

std::int64_t PaymentTable::in_doubt_since() const {
    std::int64_t since = 0;
    for (const Slot slot : open_slots())
        if (const std::int64_t hlc = get(slot)->in_doubt_hlc; hlc != 0 && (since == 0 || hlc < since)) since = hlc;
    return since;
}

}  // namespace indoubt::view
