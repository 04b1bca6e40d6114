// SPDX-License-Identifier: GPL-3.0-or-later
// The searches of PaymentTable that do not read all payments.
#include <algorithm>
#include <array>
#include <functional>
#include <iterator>

#include "view/fold/tables/payment_table.h"

namespace indoubt::view {
namespace {

using IndexedKeys = std::array<std::string_view, 2>;  // An empty one is not indexed.

IndexedKeys indexed_keys(const PaymentPtr& payment) {
    return payment ? IndexedKeys{payment->idempotency_key, payment->follows} : IndexedKeys();
}

std::uint64_t hash_of_text(std::string_view text) { return std::hash<std::string_view>()(text); }

// A Bloom filter of four bytes. Each debited account sets a bit in the first two, and each credited account one in the last two. The
// amount is part of the hash. A hash table would not do, because any number of payments can be alike.
std::uint32_t likeness_tag(const events::Payment& payment) {
    std::uint32_t tag = 0;
    for (const events::Leg& leg : payment.legs) {
        if (leg.kind != events::LegKind::debit && leg.kind != events::LegKind::credit) continue;
        const std::string_view number = std::string_view(leg.account).substr(0, leg.account.find('@'));
        const std::uint64_t hash = base::mix64(hash_of_text(number) ^ static_cast<std::uint64_t>(payment.amount.minor));
        tag |= (1U << hash % 8 | 0x100U << hash / 8 % 8) << (leg.kind == events::LegKind::debit ? 0 : 16);
    }
    return tag;
}

bool has_bit_in_each_byte(std::uint32_t bits) { return ((bits - 0x01010101U) & ~bits & 0x80808080U) == 0; }

}  // namespace

void PaymentTable::update_indexes(Slot slot) {
    if (const FoldedTransaction& known = *get(slot); known.indexed == known.payment) return;
    FoldedTransaction& tx = edit(slot);
    if (const IndexedKeys before = indexed_keys(tx.indexed), now = indexed_keys(tx.payment); before != now) {
        for (const std::string_view key : before)
            if (!key.empty()) m_by_key.erase(hash_of_text(key), slot);
        for (const std::string_view key : now)
            if (!key.empty()) m_by_key.insert(hash_of_text(key), slot);
    }
    set_tag(slot, tx.payment ? likeness_tag(*tx.payment) : 0);
    tx.indexed = tx.payment;
}

void PaymentTable::remove(Slot slot) {
    for (const std::string_view key : indexed_keys(get(slot)->indexed))
        if (!key.empty()) m_by_key.erase(hash_of_text(key), slot);
    erase(slot);
    ++m_dropped;
}

std::vector<Slot> PaymentTable::with_key(std::string_view key) const {
    std::vector<Slot> slots;
    (void)m_by_key.find(hash_of_text(key), [&](Slot slot) {
        if (std::ranges::contains(indexed_keys(get(slot)->indexed), key)) slots.push_back(slot);
        return false;  // There may be more.
    });
    std::ranges::sort(slots);
    slots.erase(std::ranges::unique(slots).begin(), slots.end());
    return slots;
}

std::vector<Slot> PaymentTable::like(const events::Payment& payment) const {
    return tagged([wanted = likeness_tag(payment)](std::uint32_t tag) { return has_bit_in_each_byte(tag & wanted); });
}

std::vector<Slot> PaymentTable::changed_since(std::int64_t hlc) const {
    std::vector<Slot> slots;
    std::ranges::set_union(edited_or_marked(hlc), open_slots(), std::back_inserter(slots));
    std::erase_if(slots, [&](Slot slot) {
        const FoldedTransaction& tx = *get(slot);
        return tx.changed_hlc() <= hlc && !tx.open() && tx.seen.begin;
    });
    return slots;
}

}  // namespace indoubt::view
