// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/statements/compare.h"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>
#include <unordered_set>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/utf8.h"

namespace indoubt::statements {
namespace {

constexpr std::size_t stored_name_bytes = 70;

// Keys are stored, so this function must not change.
base::Hasher entry_hash(const Entry& entry) {
    base::Hasher hasher;
    hasher.add(entry.day).add(static_cast<std::uint64_t>(entry.minor)).add(static_cast<std::uint64_t>(entry.hlc));
    return hasher.add(entry.xid.text()).add(entry.uetr).add(entry.end_to_end_id).add(entry.reference);
}

std::pair<std::string_view, std::string_view> stored_party(const Entry& entry) {
    return {base::beginning(entry.party_account, stored_name_bytes), base::beginning(entry.party, stored_name_bytes)};
}

using StoredByKey = std::unordered_map<std::uint64_t, const DifferenceRow*>;

// Entries with the same hash are numbered, because two equal lines are two payments. They may have different counterparties, so a
// stored difference keeps its number for its own counterparty. Of the remaining numbers, unmatched entries get the highest.
void number_entries(std::span<const Entry> entries, const std::vector<std::size_t>& group, const std::vector<bool>& matched,
                    const StoredByKey& stored, std::vector<std::uint64_t>& keys) {
    const base::Hasher hash = entry_hash(entries[group.front()]);
    std::multimap<std::pair<bool, std::pair<std::string_view, std::string_view>>, std::size_t> waiting;  // unmatched entries first
    for (auto i = group.rbegin(); i != group.rend(); ++i) waiting.emplace(std::pair(matched[*i], stored_party(entries[*i])), *i);
    std::vector<std::uint64_t> unclaimed;
    for (std::uint64_t number = group.size(); number-- > 0;) {
        const std::uint64_t key = base::Hasher(hash).add(number).value();
        auto owner = waiting.end();
        if (const auto row = stored.find(key); row != stored.end()) {
            const auto party = stored_party(row->second->difference.entry);
            owner = waiting.find({false, party});
            if (owner == waiting.end() && row->second->state == DifferenceState::open) owner = waiting.find({true, party});
        }
        if (owner == waiting.end())
            unclaimed.push_back(key);
        else
            keys[waiting.extract(owner).mapped()] = key;
    }
    for (const std::uint64_t key : unclaimed) keys[waiting.extract(waiting.begin()).mapped()] = key;
}

std::vector<std::uint64_t> entry_keys(std::span<const Entry> entries, const std::vector<bool>& matched,
                                      std::span<const DifferenceRow> rows) {
    StoredByKey stored;
    for (const DifferenceRow& row : rows)
        if (row.state != DifferenceState::matched) stored.emplace(row.difference.entry_key, &row);
    std::unordered_map<std::uint64_t, std::vector<std::size_t>> groups;
    for (std::size_t i = 0; i < entries.size(); ++i) groups[entry_hash(entries[i]).value()].push_back(i);
    std::vector<std::uint64_t> keys(entries.size());
    for (const auto& [hash, group] : groups) number_entries(entries, group, matched, stored, keys);
    return keys;
}

Entry stored_form(Entry entry) {
    std::size_t room = stored_text_bytes_max;
    const auto cut = [&room](std::string* text, std::size_t bytes_max) {
        text->resize(base::beginning(*text, std::min(bytes_max, room)).size());
        room -= text->size();
    };
    cut(&entry.reference, base::limits::text_bytes_max);
    for (std::string* text : {&entry.uetr, &entry.end_to_end_id, &entry.batch, &entry.party, &entry.party_account})
        cut(text, stored_name_bytes);
    for (std::string* text : {&entry.party_banks, &entry.party_aliases, &entry.structured, &entry.narrative}) cut(text, room);
    return entry;
}

// The statement's entry, with the account that the bank has paid and the one that the ledger has instead.
Entry paid_elsewhere(const Entry& stated, const ProbableMatch& match, const LedgerStatement& ledger) {
    const Entry& posted = ledger.entries[match.ledger.front()];
    const std::string paid =
        stated.party_account.empty() ? stated.party_aliases.substr(0, stated.party_aliases.find('\n')) : stated.party_account;
    const auto cut = [](const std::string& text) { return std::string(base::beginning(text, stored_name_bytes)); };
    const bool is_batch = match.ledger.size() > 1;
    return {.day = stated.day,
            .minor = stated.minor,
            .xid = is_batch ? base::Xid() : posted.xid,
            .end_to_end_id = cut(stated.end_to_end_id),
            .reference = cut(stated.reference),
            .party = cut(stated.party),
            .party_account = cut(paid),
            .party_aliases = is_batch ? "" : cut(posted.party_account)};
}

// Resolving such a difference confirms that the two numbers are one account.
std::set<std::pair<std::string, std::string>> confirmed_accounts(std::span<const DifferenceRow> stored) {
    std::set<std::pair<std::string, std::string>> pairs;
    for (const auto& row : stored)
        if (const Entry& entry = row.difference.entry;
            row.difference.kind == DifferenceKind::other_account && row.state == DifferenceState::resolved && !entry.party_aliases.empty())
            pairs.emplace(entry.party_account, entry.party_aliases);
    return pairs;
}

}  // namespace

std::string difference_id(const events::Reconciliation& of, const Difference& difference) {
    base::Hasher hasher;
    hasher.add(of.node.name())
        .add(of.account)
        .add(static_cast<std::uint64_t>(difference.kind))
        .add(difference.entry_key)
        .add(difference.entry.day);
    hasher.add(static_cast<std::uint64_t>(difference.statement_minor)).add(static_cast<std::uint64_t>(difference.ledger_minor));
    if (difference.kind == DifferenceKind::other_account) hasher.add(difference.entry.party_account);
    return base::hex_lowest_first(hasher.value(), 14);
}

void invert(Statement& statement) {
    statement.opening_minor = -statement.opening_minor;
    statement.closing_minor = -statement.closing_minor;
    for (Entry& entry : statement.entries) entry.minor = -entry.minor;
}

Comparison compare(const Statement& statement, const LedgerStatement& ledger, std::span<const DifferenceRow> stored) {
    Matching matching = match_entries(statement.entries, ledger.entries, {ledger.mirror});
    const auto matched = static_cast<std::size_t>(std::count(matching.statement.begin(), matching.statement.end(), true));
    for (const auto& [i, k] : matching.other_amounts) matching.statement[i] = matching.ledger[k] = true;
    const auto statement_keys = entry_keys(statement.entries, matching.statement, stored),
               ledger_keys = entry_keys(ledger.entries, matching.ledger, stored);
    events::Reconciliation result{ledger.node, ledger.account, ledger.currency, statement.id, statement.last_day, statement.closing_minor};
    std::unordered_set<std::string> found;
    const auto add = [&](DifferenceKind kind, const Entry& entry, std::int64_t statement_minor, std::int64_t ledger_minor,
                         std::uint64_t key) {
        Difference difference{{}, kind, stored_form(entry), statement_minor, ledger_minor, key};
        difference.id = difference_id(result, difference);
        found.insert(difference.id);
        result.opened.push_back(std::move(difference));
    };
    for (const auto& [i, k] : matching.other_amounts)
        add(DifferenceKind::amount, ledger.entries[k], statement.entries[i].minor, ledger.entries[k].minor, ledger_keys[k]);
    const auto confirmed = confirmed_accounts(stored);
    for (ProbableMatch& match : matching.probable) {
        if (!match.other_account) continue;
        const Entry entry = paid_elsewhere(statement.entries[match.statement], match, ledger);
        match.other_account = !confirmed.contains({entry.party_account, entry.party_aliases});
        if (match.other_account) add(DifferenceKind::other_account, entry, entry.minor, entry.minor, statement_keys[match.statement]);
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
    std::set<std::int64_t> unmatched_amounts;
    std::set<std::uint64_t> unmatched_keys;
    for (const Difference& one : result.opened) {
        if (one.kind == DifferenceKind::only_in_statement) unmatched_amounts.insert(one.statement_minor);
        unmatched_keys.insert(one.entry_key);
    }
    // An entry that is merely absent from this file closes nothing. A different amount is replaced if its entries are now two differences.
    for (const DifferenceRow& row : stored) {
        const Difference& one = row.difference;
        const bool replaced =
            one.kind == DifferenceKind::amount && unmatched_keys.contains(one.entry_key) && unmatched_amounts.contains(one.statement_minor);
        if (row.state == DifferenceState::open && (replaced || paired.contains(one.entry_key)) && !found.contains(one.id))
            result.closed.push_back({one.id, DifferenceState::matched});
    }
    return {{std::move(result), statement.first_day, statement.opening_minor, ledger.opening_minor}, matched, std::move(matching.probable)};
}

}  // namespace indoubt::statements
