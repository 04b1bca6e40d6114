// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/statements/matching.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <tuple>

#include "base/spelling.h"
#include "base/utf8.h"
#include "events/likeness.h"

namespace indoubt::statements {
namespace {

constexpr int days_apart_max = 3;
constexpr std::size_t identifier_bytes = 35, reference_bytes = 140;
constexpr std::size_t candidates_max = 64;  // tried for one entry, so that thousands of equal keys cannot make a pass quadratic

// An entry, or the sum of a batch, in comparable form.
struct Item {
    std::string xid = {}, uetr = {}, end_to_end_id = {}, reference = {}, batch = {}, date = {};
    events::Day day = 0;
    std::int64_t minor = 0;
    std::uint32_t cluster = 0;
    bool used = false;
};
using Items = std::vector<Item>;
using ItemKey = std::string Item::*;
using ItemPairs = std::vector<std::pair<std::size_t, std::size_t>>;

Items items_of(std::span<const Entry> entries) {
    Items items;
    items.reserve(entries.size());
    for (const Entry& entry : entries) {
        std::string id = comparable(entry.end_to_end_id, identifier_bytes);
        if (id == "notprovided" || id == "nonref") id.clear();
        items.push_back({entry.xid.empty() ? "" : entry.xid.text(), comparable(entry.uetr, reference_bytes), std::move(id),
                         comparable(entry.reference, reference_bytes), comparable(entry.batch, identifier_bytes), entry.day,
                         events::day_of(entry.day).value_or(0), entry.minor, entry.xid.cluster, entry.minor == 0});
    }
    return items;
}

// The strongest identifier that both have decides. Without one, a reference must contain the other.
bool may_be_same(const Item& a, const Item& b) {
    if (!a.xid.empty() && !b.xid.empty() && a.cluster == b.cluster) return a.xid == b.xid;
    if (!a.uetr.empty() && !b.uetr.empty()) return a.uetr == b.uetr;
    if (std::abs(a.day - b.day) > days_apart_max) return false;  // payers reuse the others, for example each month
    if (!a.end_to_end_id.empty() && !b.end_to_end_id.empty()) return a.end_to_end_id == b.end_to_end_id;
    return a.reference.find(b.reference) != std::string::npos || b.reference.find(a.reference) != std::string::npos;
}

enum class Pairing : std::uint8_t {
    counted,      // the same key and amount; surplus entries of either side are left
    unambiguous,  // likewise, but only if both sides have equally many
    any_amount,   // the same key, and equally many on both sides
};

using ItemGroups = std::map<std::pair<std::string_view, std::int64_t>, std::vector<std::size_t>>;

ItemGroups unused_by_key(const Items& items, ItemKey key, Pairing pairing) {
    ItemGroups groups;
    for (std::size_t i = 0; i < items.size(); ++i) {
        const Item& item = items[i];
        if (!item.used && !(item.*key).empty()) groups[{item.*key, pairing == Pairing::any_amount ? 0 : item.minor}].push_back(i);
    }
    for (auto& group : groups) std::ranges::stable_sort(group.second, {}, [&](std::size_t i) { return items[i].day; });
    return groups;
}

void pair_group(Items& left, std::span<const std::size_t> ours, Items& right, std::span<const std::size_t> theirs, ItemPairs& pairs) {
    for (const std::size_t i : ours) {
        const auto passed = [&](const Item& other) {
            return other.used || (theirs.size() > candidates_max && other.day + days_apart_max < left[i].day);
        };
        while (!theirs.empty() && passed(right[theirs.front()])) theirs = theirs.subspan(1);
        const auto tried = theirs.first(std::min(theirs.size(), candidates_max));
        const auto found = std::ranges::find_if(tried, [&](std::size_t k) { return !right[k].used && may_be_same(left[i], right[k]); });
        if (found == tried.end()) continue;
        left[i].used = right[*found].used = true;
        pairs.emplace_back(i, *found);
    }
}

ItemPairs pair_by(Items& left, Items& right, ItemKey key, Pairing pairing) {
    ItemPairs pairs;
    const ItemGroups candidates = unused_by_key(right, key, pairing);
    for (const auto& [value, ours] : unused_by_key(left, key, pairing)) {
        const auto theirs = candidates.find(value);
        if (theirs != candidates.end() && (pairing == Pairing::counted || ours.size() == theirs->second.size()))
            pair_group(left, ours, right, theirs->second, pairs);
    }
    return pairs;
}

// Matches the sum of each batch in `parts` with one entry of `totals`.
void pair_batches(Items& parts, Items& totals) {
    Items sums;
    std::vector<std::vector<std::size_t>> members;
    for (auto& [key, group] : unused_by_key(parts, &Item::batch, Pairing::any_amount)) {
        const Item& last = parts[group.back()];
        Item sum{.batch = last.batch, .date = last.date, .day = last.day};
        if (group.size() < 2 || !std::ranges::all_of(group, [&](std::size_t i) { return base::add_minor(sum.minor, parts[i].minor); }))
            continue;
        sums.push_back(std::move(sum));
        members.push_back(std::move(group));
    }
    pair_by(sums, totals, &Item::batch, Pairing::counted);
    pair_by(sums, totals, &Item::date, Pairing::unambiguous);
    for (std::size_t i = 0; i < sums.size(); ++i)
        for (const std::size_t member : members[i]) parts[member].used = sums[i].used;
}

// A forced commit and its compensation have the same XID, and cancel each other.
void pair_reversals(Items& items) {
    for (const auto& [key, group] : unused_by_key(items, &Item::xid, Pairing::any_amount))
        if (group.size() == 2 && items[group[0]].minor == -items[group[1]].minor) items[group[0]].used = items[group[1]].used = true;
}

}  // namespace

std::string comparable(std::string_view text, std::size_t bytes_max) {
    std::string result = base::spelled(base::beginning(text, bytes_max));
    std::erase(result, ' ');
    return result;
}

Matching match_entries(std::span<const Entry> statement, std::span<const Entry> ledger) {
    Items left = items_of(statement), right = items_of(ledger);
    for (const ItemKey key : {&Item::xid, &Item::uetr, &Item::end_to_end_id, &Item::reference}) pair_by(left, right, key, Pairing::counted);
    pair_reversals(left);
    pair_reversals(right);
    pair_batches(right, left);
    pair_batches(left, right);
    Matching result;
    for (const ItemKey key : {&Item::xid, &Item::uetr, &Item::end_to_end_id, &Item::reference})
        for (const auto& pair : pair_by(left, right, key, Pairing::any_amount))
            if (left[pair.first].minor != right[pair.second].minor) result.other_amounts.push_back(pair);
    pair_by(left, right, &Item::date, Pairing::unambiguous);
    for (const Item& item : left) result.statement.push_back(item.used);
    for (const Item& item : right) result.ledger.push_back(item.used);
    for (const auto& [i, k] : result.other_amounts) result.statement[i] = result.ledger[k] = false;
    return result;
}

}  // namespace indoubt::statements
