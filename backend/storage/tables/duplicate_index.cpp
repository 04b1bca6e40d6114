// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/duplicate_index.h"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>
#include <unordered_set>

#include "storage/tables/record_reader.h"

namespace indoubt::storage {
namespace {

using events::Day;
using events::Likeness;

// A search beyond the 5-day window needs only this many more candidates than there are rows, because each payment matches one row.
constexpr std::size_t spare_candidates = 16;
constexpr std::size_t spare_originals = 2;    // of a correction, which follows its original within days
constexpr std::size_t window_most = 100'000;  // between two accounts, of one amount, within eleven days

// A payment's terms begin with that of its accounts and amount, so the index stores this part once. For most rows of a file, that term
// alone shows that there is no candidate.
std::string money_term(const Likeness& like) { return term_of(like.money) + 'm'; }
std::string day_term(const std::string& money, Day day) { return money + 'w' + std::to_string(static_cast<std::uint32_t>(day)); }

std::string ids_term(const std::string& money, const Likeness& like, bool dated) {
    return money + (dated ? 'd' : 'u') +
           term_of(std::to_string(like.end_to_end_id.size()) + ':' + like.end_to_end_id + like.instruction_id);
}

std::string key_term(const std::string& money, const Likeness& like) {
    const std::string_view row = events::row_of(like.key);
    return money + 'k' + term_of(row.empty() ? std::string_view(like.key) : row);
}

std::string table_term(const Likeness& like) { return term_of(std::to_string(like.source.table)) + 't'; }
std::string mapping_term(const Likeness& like) {
    return table_term(like) + std::to_string(static_cast<std::uint32_t>(like.source.mapping));
}

std::string correction_term(const std::string& key) { return term_of(key) + 'c'; }

bool asks_for_table(const Likeness& row) { return row.money.empty() && row.source.table != 0; }

// A lost record that was logged again is dated by the evidence from which it was recovered. The hybrid clock is not used, because it
// may be far ahead of the date with which the window is searched.
Day day_paid(const events::Event& event) {
    const events::Record& record = *event.record();
    return events::day_of_ns(record.kind == events::RecordKind::decision && record.at_ns != 0 ? record.at_ns : event.at_ns);
}

std::string window_query(const std::string& money, Day day) {
    std::string query = day_term(money, day - events::repeat_days);
    for (Day other = day - events::repeat_days + 1; other <= day + events::repeat_days; ++other) query += " OR " + day_term(money, other);
    return query;
}

using CorrectionCounts = std::unordered_map<std::string, std::size_t>;  // the number of rows with each key

CorrectionCounts count_correction_keys(std::span<const Likeness> rows) {
    CorrectionCounts counts;
    for (const Likeness& row : rows)
        for (const std::string* key : events::correction_keys(row).all())
            if (!key->empty()) ++counts[*key];
    return counts;
}

// The records of the payments that the rows could duplicate or correct.
base::Result<std::set<std::uint64_t>> candidates(IndexFile& index, std::span<const Likeness> rows, const CorrectionCounts& keys,
                                                 Day today) {
    std::map<std::string, std::size_t> queries;  // and how many of the newest results each needs
    std::unordered_map<std::string, bool> paid;
    for (const auto& [key, count] : keys) queries[correction_term(key)] = count + spare_originals;
    for (const Likeness& row : rows) {
        if (asks_for_table(row)) queries[table_term(row) + " NOT " + mapping_term(row)] = IndexFile::Range().most;
        if (row.money.empty()) continue;
        const auto [known, added] = paid.try_emplace(money_term(row));
        const std::string& money = known->first;
        if (added) {
            const auto any = index.find(money, {.most = 1});
            if (!any) return any.error();
            known->second = !any->empty();
        }
        if (!known->second) continue;
        const auto one_more = [&queries](const std::string& term) { ++queries.try_emplace(term, spare_candidates).first->second; };
        queries[window_query(money, row.date.value_or(today))] = window_most;
        one_more(key_term(money, row));
        if (row.has_ids()) one_more(ids_term(money, row, false));
        if (row.has_ids() && !row.date) one_more(ids_term(money, row, true));
    }
    std::set<std::uint64_t> all;
    for (const auto& [query, most] : queries) {
        const auto found = index.find(query, {.most = most, .newest_first = true});
        if (!found) return found.error();
        all.insert(found->begin(), found->end());
    }
    const auto reversed = index.reversed();
    if (!reversed) return reversed.error();
    for (const std::uint64_t lsn : *reversed) all.erase(lsn);
    return all;
}

}  // namespace

std::string likeness_terms(const events::Event& event) {
    const Likeness like = events::likeness_of(*event.record()->payment);
    if (like.money.empty()) return {};
    const std::string money = money_term(like);
    std::string terms = money + ' ' + day_term(money, like.date ? *like.date : day_paid(event)) + ' ';
    if (like.has_ids()) terms += ids_term(money, like, like.date.has_value()) + ' ';
    // A row is found by its ids and its date, or else by its key.
    if (!like.has_ids() || events::made_before_dates(like.key)) terms += key_term(money, like) + ' ';
    for (const std::string* key : events::correction_keys(like).all())
        if (!key->empty()) terms += correction_term(*key) + ' ';
    if (like.source.table != 0) terms += table_term(like) + ' ' + mapping_term(like) + ' ';
    return terms;
}

base::Result<std::vector<events::EarlierPayment>> payments_like(IndexFile& index, Connection& log, std::span<const Likeness> rows,
                                                                Day today) {
    // These are read first, so that a payment which commits meanwhile is in at least one of the two lists.
    const auto undecided = index.undecided();
    if (!undecided) return undecided.error();
    const CorrectionCounts keys = count_correction_keys(rows);
    const auto paid = candidates(index, rows, keys, today);
    if (!paid) return paid.error();
    std::unordered_set<std::string_view> money;
    for (const Likeness& row : rows) money.insert(row.money);
    const auto table = std::ranges::find_if(rows, asks_for_table);
    std::vector<events::EarlierPayment> payments;
    RecordReader records(log);
    const auto read = [&](std::uint64_t lsn, bool decided) -> base::Result<> {
        const auto event = records.event_at(lsn);
        if (!event) return event.error();
        const events::PaymentPtr& payment = event->record()->payment;
        if (!payment) return base::Ok{};
        Likeness like = events::likeness_of(*payment);
        const auto is_shared = [&](const std::string* key) { return keys.contains(*key); };
        if (money.contains(like.money) || std::ranges::any_of(events::correction_keys(like).all(), is_shared) ||
            (table != rows.end() && like.source.is_remapped_by(table->source)))
            payments.push_back({event->xid, std::move(like), payment->refs.file, day_paid(*event), decided});
        return base::Ok{};
    };
    for (const std::uint64_t lsn : *paid)
        if (auto done = read(lsn, true); !done) return done.error();
    for (const UndecidedBranch& branch : *undecided)
        if (auto done = branch.debits && !paid->contains(branch.lsn) ? read(branch.lsn, false) : base::Ok{}; !done) return done.error();
    return payments;
}

}  // namespace indoubt::storage
