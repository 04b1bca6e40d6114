// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/statements/compare.h"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>

#include "base/hash.h"
#include "base/limits.h"
#include "base/utf8.h"
#include "payments/statements/matching.h"

namespace indoubt::statements {
namespace {

// Equal entries are numbered, because two equal lines are two payments. Keys are stored, so this function must not change.
std::vector<std::uint64_t> entry_keys(std::span<const Entry> entries) {
    std::vector<std::uint64_t> keys;
    std::unordered_map<std::uint64_t, std::uint64_t> seen;
    for (const Entry& entry : entries) {
        base::Hasher hasher;
        hasher.add(entry.day).add(static_cast<std::uint64_t>(entry.minor)).add(static_cast<std::uint64_t>(entry.hlc));
        hasher.add(entry.xid.text()).add(entry.uetr).add(entry.end_to_end_id).add(entry.reference);
        const std::uint64_t occurrence = seen[hasher.value()]++;
        keys.push_back(hasher.add(occurrence).value());
    }
    return keys;
}

Entry stored_form(Entry entry) {
    constexpr std::size_t short_bytes = 70;
    entry.reference.resize(base::beginning(entry.reference, base::limits::text_bytes_max).size());
    for (std::string* text : {&entry.uetr, &entry.end_to_end_id, &entry.batch, &entry.party, &entry.party_account})
        text->resize(base::beginning(*text, short_bytes).size());
    return entry;
}

}  // namespace

std::string difference_id(const events::Reconciliation& of, const Difference& difference) {
    constexpr std::string_view digits = "0123456789abcdef";
    base::Hasher hasher;
    hasher.add(of.node.name())
        .add(of.account)
        .add(static_cast<std::uint64_t>(difference.kind))
        .add(difference.entry_key)
        .add(difference.entry.day);
    hasher.add(static_cast<std::uint64_t>(difference.statement_minor)).add(static_cast<std::uint64_t>(difference.ledger_minor));
    std::string id;
    for (std::uint64_t bits = hasher.value(); id.size() < 14; bits /= digits.size()) id += digits[bits % digits.size()];
    return id;
}

void invert(Statement& statement) {
    statement.opening_minor = -statement.opening_minor;
    statement.closing_minor = -statement.closing_minor;
    for (Entry& entry : statement.entries) entry.minor = -entry.minor;
}

Comparison compare(const Statement& statement, const LedgerStatement& ledger, std::span<const DifferenceRow> open) {
    Matching matching = match_entries(statement.entries, ledger.entries);
    const auto matched = static_cast<std::size_t>(std::count(matching.statement.begin(), matching.statement.end(), true));
    const auto statement_keys = entry_keys(statement.entries), ledger_keys = entry_keys(ledger.entries);
    events::Reconciliation result{ledger.node, ledger.account, ledger.currency, statement.id, statement.last_day, statement.closing_minor};
    std::unordered_set<std::string> found;
    const auto add = [&](DifferenceKind kind, const Entry& entry, std::int64_t statement_minor, std::int64_t ledger_minor,
                         std::uint64_t key) {
        Difference difference{{}, kind, stored_form(entry), statement_minor, ledger_minor, key};
        difference.id = difference_id(result, difference);
        found.insert(difference.id);
        result.opened.push_back(std::move(difference));
    };
    for (const auto& [i, k] : matching.other_amounts) {
        add(DifferenceKind::amount, ledger.entries[k], statement.entries[i].minor, ledger.entries[k].minor, ledger_keys[k]);
        matching.statement[i] = matching.ledger[k] = true;
    }
    std::unordered_set<std::uint64_t> paired;
    for (std::size_t i = 0; i < statement.entries.size(); ++i) {
        if (matching.statement[i])
            paired.insert(statement_keys[i]);
        else
            add(DifferenceKind::only_in_statement, statement.entries[i], statement.entries[i].minor, 0, statement_keys[i]);
    }
    for (std::size_t i = 0; i < ledger.entries.size(); ++i) {
        if (matching.ledger[i])
            paired.insert(ledger_keys[i]);
        else
            add(DifferenceKind::only_in_ledger, ledger.entries[i], 0, ledger.entries[i].minor, ledger_keys[i]);
    }
    // An entry that is merely absent from this file closes nothing.
    for (const DifferenceRow& row : open)
        if (paired.contains(row.difference.entry_key) && !found.contains(row.difference.id))
            result.closed.push_back({row.difference.id, DifferenceState::matched});
    return {{std::move(result), statement.first_day, statement.opening_minor, ledger.opening_minor}, matched};
}

}  // namespace indoubt::statements
