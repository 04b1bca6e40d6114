// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/statements/matching.h"

#include <algorithm>
#include <map>
#include <set>

#include "base/hash.h"
#include "payments/statements/assignment.h"

namespace indoubt::statements {
namespace {

using ItemKey = std::string Item::*;
using ItemGroups = std::map<std::string_view, std::vector<std::size_t>>;

Items items_of(std::span<const Entry> entries) {
    Items items;
    items.reserve(entries.size());
    for (const Entry& entry : entries) items.push_back(item_of(entry));
    return items;
}

base::Hasher amount_hash(const Item& item) { return base::Hasher().add(static_cast<std::uint64_t>(item.minor)); }
Keys amount_and_day(const Item& item) { return {amount_hash(item).add(item.entry->day).value()}; }

auto keys_by(ItemKey key, bool with_amount = true) {
    return [=](const Item& item) {
        return (item.*key).empty() ? Keys() : Keys{(with_amount ? amount_hash(item) : base::Hasher()).add(item.*key).value()};
    };
}

// The amount with each word that could lead to the counterpart. Pairs of words, and words with the counterparty, are rare even where
// each of them is common.
Keys search_keys(const Item& item) {
    constexpr std::size_t account_tail = 5, name_head = 12, leading_words = 2;
    const base::Hasher amount = amount_hash(item);
    Keys keys{amount.value()};
    const auto add = [&](const auto&... values) {
        base::Hasher hasher = amount;
        keys.push_back((hasher.add(values), ...).value());
    };
    for (const std::uint64_t name : item.mentioned) add(name);
    if (!item.name.empty()) add(item.name.key());
    for (const PartyAccount& account : item.accounts)
        add(account.number().substr(account.number().size() - std::min(account.number().size(), account_tail)));
    if (item.name.words().letters().size() > name_head) add(item.name.words().letters().substr(0, name_head));
    const Keys parties(keys.begin() + 1, keys.end());
    for (const PartyAccount& account : item.accounts) add(account.number());
    for (const PartyAccount& account : item.quoted) add(account.number());
    for (const std::string& part : item.name.parts()) add(part);
    const auto add_text = [&](const Words& text) {
        if (text.empty()) return;
        add(text.letters());
        for (const std::uint64_t party : parties) add(party, text.letters());
        const auto parts = text.parts();
        for (std::size_t i = 0; i < parts.size(); ++i) {
            add(parts[i]);
            if (i >= leading_words && !is_digit(parts[i][0])) continue;
            for (const std::uint64_t party : parties) add(party, parts[i]);
            for (std::size_t k = i - std::min<std::size_t>(i, 2); k < i; ++k) add(parts[k], parts[i]);
        }
    };
    std::ranges::for_each(item.remittance, add_text);
    add_text(item.narrative);
    add_text(item.id_words);
    std::ranges::sort(keys);
    keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
    return keys;
}

ItemGroups unused_by_key(const Items& items, ItemKey key) {
    ItemGroups groups;
    for (std::size_t i = 0; i < items.size(); ++i)
        if (!items[i].used && !(items[i].*key).empty()) groups[items[i].*key].push_back(i);
    return groups;
}

// A forced commit and its compensation have the same XID, and cancel each other.
void cancel_compensations(Items& items) {
    for (const auto& [key, group] : unused_by_key(items, &Item::xid))
        if (group.size() == 2 && items[group[0]].minor == -items[group[1]].minor) items[group[0]].used = items[group[1]].used = true;
}

std::optional<Evidence> if_supported(std::optional<Evidence> evidence) {
    return evidence && evidence->strength() > 0 ? evidence : std::nullopt;
}

// An erroneous booking by the bank and its reversal also cancel each other.
void cancel_reversals(Items& items) {
    Items reversals;
    std::vector<std::size_t> places;
    for (std::size_t i = 0; i < items.size(); ++i) {
        if (items[i].used || items[i].kind != events::EntryKind::reversal) continue;
        reversals.emplace_back(items[i]).minor = -items[i].minor;
        places.push_back(i);
        items[i].used = true;
    }
    if (reversals.empty()) return;
    assign(reversals, items, {search_keys, [](const Item& reversal, const Item& booking) {
                                  const auto evidence = if_supported(weigh(reversal, booking, false));
                                  return evidence && evidence->ambiguous ? std::nullopt : evidence;
                              }});
    for (std::size_t i = 0; i < places.size(); ++i) items[places[i]].used = reversals[i].used;
}

class Matcher {
  public:
    Matcher(std::span<const Entry> statement, std::span<const Entry> ledger, const MatchOptions& options)
        : m_stated(items_of(statement)), m_posted(items_of(ledger)), m_options(options) {}

    Matching run() {
        const auto compatible = [this](const Item& stated, const Item& posted) {
            return were_compared(stated, posted) ? std::nullopt : weigh(stated, posted, m_options.mirror);
        };
        const auto is_unique = [](ItemKey key) { return key == &Item::xid || key == &Item::uetr; };
        find_mentions();
        for (const ItemKey key : {&Item::xid, &Item::uetr}) pair_entries({keys_by(key), compatible, true});
        const Pass by_text{search_keys, [&](const Item& stated, const Item& posted) { return if_supported(compatible(stated, posted)); }};
        auto pairs = assign(m_stated, m_posted, by_text);
        mark_ambiguous(m_stated, m_posted, by_text, pairs);
        record(pairs);
        cancel_compensations(m_stated);
        cancel_compensations(m_posted);
        cancel_reversals(m_stated);
        pair_batches(m_posted, m_stated);
        pair_batches(m_stated, m_posted);
        for (const ItemKey key : {&Item::xid, &Item::uetr, &Item::end_to_end_id, &Item::reference})
            pair_entries({keys_by(key, false), compatible, is_unique(key), true});
        if (!m_options.were_compared) pair_entries({.keys = amount_and_day, .weigh = compatible, .equal_counts = true});
        for (const Item& item : m_stated) m_result.statement.push_back(item.used);
        for (const Item& item : m_posted) m_result.ledger.push_back(item.used);
        for (const auto& [i, k] : m_result.other_amounts) m_result.statement[i] = m_result.ledger[k] = false;
        // No operator sees a match of stored differences, so a doubtful one leaves them open.
        for (const auto& [i, k, evidence] : pairs)
            if (m_options.were_compared && evidence.ambiguous) m_result.statement[i] = m_result.ledger[k] = false;
        for (const ProbableMatch& match : m_result.probable) {
            if (!m_options.were_compared || !match.other_account) continue;
            m_result.statement[match.statement] = false;
            for (const std::size_t k : match.ledger) m_result.ledger[k] = false;
        }
        std::ranges::sort(m_result.probable, {}, &ProbableMatch::statement);
        return std::move(m_result);
    }

  private:
    static std::size_t place_of(const Item& item, const Items& items) { return static_cast<std::size_t>(&item - items.data()); }

    bool were_compared(const Item& stated, const Item& posted) const {
        return m_options.were_compared && m_options.were_compared(place_of(stated, m_stated), place_of(posted, m_posted));
    }

    // Some banks have the counterparty or the reference only in their text. It is recognised if the ledger has it with the same amount.
    void find_mentions() {
        std::set<std::pair<std::int64_t, std::uint64_t>> names, references;
        for (const Item& item : m_posted) {
            if (!item.name.empty()) names.emplace(item.minor, item.name.key());
            // A single word, such as "Salary", may be the bank's own.
            if (const PartyName phrase(item.entry->reference); !item.generic && phrase.parts().size() > 1)
                references.emplace(item.minor, phrase.key());
        }
        for (Item& item : m_stated) {
            const auto search = [&](const Words& text) {
                for (const std::uint64_t key : PartyName::keys_in(text)) {
                    if (names.contains({item.minor, key}))
                        item.mentioned.push_back(key);
                    else if (references.contains({item.minor, key}))
                        item.known_reference = true;
                }
            };
            search(item.narrative);
            if (item.name.empty()) std::ranges::for_each(item.remittance, search);
            item.known_name = names.contains({item.minor, item.name.key()});
        }
    }

    void pair_entries(const Pass& pass) { record(assign(m_stated, m_posted, pass)); }

    void record(const std::vector<Assigned>& pairs) {
        for (const auto& [i, k, evidence] : pairs) {
            if (m_stated[i].minor != m_posted[k].minor)
                m_result.other_amounts.emplace_back(i, k);
            else if (evidence.is_probable())
                m_result.probable.push_back({i, {k}, evidence.other_account});
        }
    }

    // The text of a total usually describes the batch, so it only contradicts a part by having another invoice number.
    bool fits_batch(const Item& stated, const Item& posted) const {
        const auto renumbers = [&](const Words& text) { return !posted.remittance.empty() && text.renumbers(posted.remittance.front()); };
        if (stated.entry->kind == events::EntryKind::charge && kinds_differ(stated, posted)) return false;
        return stated.kind != events::EntryKind::cash && compare_parties(stated, posted, m_options.mirror) != Agreement::different &&
               std::ranges::none_of(stated.remittance, renumbers);
    }

    // Matches the sum of each batch in `parts` with one entry of `totals`.
    void pair_batches(Items& parts, Items& totals) {
        const bool itemised_by_bank = &parts == &m_stated;
        Items sums;
        std::vector<std::vector<std::size_t>> members;
        for (auto& [key, group] : unused_by_key(parts, &Item::batch)) {
            const Item& last = parts[std::ranges::max(group, {}, [&](std::size_t i) { return parts[i].day; })];
            Item sum{.entry = last.entry, .day = last.day, .batch = last.batch};
            if (group.size() < 2 || !std::ranges::all_of(group, [&](std::size_t i) { return base::add_minor(sum.minor, parts[i].minor); }))
                continue;
            sums.push_back(std::move(sum));
            members.push_back(std::move(group));
        }
        std::map<std::string_view, std::size_t> batch_sizes;
        for (const Item& total : totals) ++batch_sizes[total.batch];
        const auto fits = [&](const Item& sum, const Item& total) -> std::optional<Evidence> {
            // The only entry with the id of a batch stands for all of it, unless the bank says that one account received it.
            const bool identified =
                sum.batch == total.batch && batch_sizes[total.batch] == 1 && (itemised_by_bank || total.accounts.empty());
            bool is_new = false;
            Evidence evidence;
            for (const std::size_t i : members[place_of(sum, sums)]) {
                const Item &stated = itemised_by_bank ? parts[i] : total, &posted = itemised_by_bank ? total : parts[i];
                if (!identified && !fits_batch(stated, posted)) return std::nullopt;
                evidence.other_account = evidence.other_account || (!identified && pays_other_account(stated, posted, m_options.mirror));
                is_new = is_new || !were_compared(stated, posted);
            }
            return is_new ? std::optional(evidence) : std::nullopt;
        };
        const auto doubt = [&](const Assigned& pair) {
            const auto& [sum, total, evidence] = pair;
            if (itemised_by_bank)
                for (const std::size_t i : members[sum]) m_result.probable.push_back({i, {total}, evidence.other_account});
            else
                m_result.probable.push_back({total, members[sum], evidence.other_account});
        };
        for (const Assigned& pair : assign(sums, totals, {keys_by(&Item::batch), fits}))
            if (pair.evidence.other_account) doubt(pair);
        if (!m_options.were_compared)
            std::ranges::for_each(assign(sums, totals, {.keys = amount_and_day, .weigh = fits, .equal_counts = true}), doubt);
        for (std::size_t i = 0; i < sums.size(); ++i)
            for (const std::size_t member : members[i]) parts[member].used = sums[i].used;
    }

    Items m_stated, m_posted;
    const MatchOptions& m_options;
    Matching m_result;
};

}  // namespace

Matching match_entries(std::span<const Entry> statement, std::span<const Entry> ledger, const MatchOptions& options) {
    return Matcher(statement, ledger, options).run();
}

}  // namespace indoubt::statements
