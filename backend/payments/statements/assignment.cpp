// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/statements/assignment.h"

#include <algorithm>
#include <compare>
#include <numeric>
#include <queue>
#include <tuple>
#include <utility>

namespace indoubt::statements {
namespace {

constexpr std::size_t candidates_min = 32, comparisons_per_round = 1'000'000;
constexpr int rounds_max = 3;
constexpr int reassignments_max = 8;  // to make room for one item

class Assignment {
  public:
    Assignment(Items& stated, Items& posted, const Pass& pass, std::size_t candidates_max, bool with_used = false)
        : m_stated(stated),
          m_posted(posted),
          m_pass(pass),
          m_candidates_max(candidates_max),
          m_index(index_of(posted, with_used)),
          m_next(m_index.size() + 1),
          m_owners(posted.size()),
          m_visited(posted.size()),
          m_listed_in(posted.size()) {
        std::iota(m_next.begin(), m_next.end(), std::size_t{0});
        if (pass.equal_counts) m_stated_index = index_of(stated, with_used);
    }

    std::vector<Assigned> run() {
        if (m_index.empty()) return {};
        for (const std::size_t i : assign_best_first()) make_room(i, 0, reassignments_max);
        std::vector<Assigned> pairs;
        for (const auto& owner : m_owners)
            if (owner) pairs.push_back(*owner);
        return pairs;
    }

    bool has_rival(const Assigned& pair) {
        const auto party_of = [&](std::size_t k) {
            const Entry& entry = *m_posted[k].entry;
            return std::tuple(m_posted[k].name.key(), std::string_view(entry.party_account), std::string_view(entry.party_banks));
        };
        return std::ranges::any_of(candidates(pair.stated, true), [&](std::size_t k) {
            if (party_of(k) == party_of(pair.posted)) return false;
            const auto evidence = m_pass.weigh(m_stated[pair.stated], m_posted[k]);
            return evidence && rank({pair.stated, k, *evidence}) >= rank(pair);
        });
    }

  private:
    struct Slot {
        std::uint64_t key;
        std::int64_t day;
        std::size_t item;
        auto operator<=>(const Slot&) const = default;
    };
    using Range = std::pair<std::size_t, std::size_t>;  // of m_index

    static std::pair<int, std::size_t> rank(const Assigned& pair) { return {pair.evidence.strength(), pair.evidence.closeness}; }
    std::int64_t day_of(const Item& item) const { return m_pass.any_day ? 0 : item.day; }

    std::vector<Slot> index_of(const Items& items, bool with_used) const {
        std::vector<Slot> index;
        for (std::size_t i = 0; i < items.size(); ++i)
            if (with_used || !items[i].used)
                for (const std::uint64_t key : m_pass.keys(items[i])) index.push_back({key, day_of(items[i]), i});
        std::ranges::sort(index);
        return index;
    }

    // The shortest range comes first.
    std::vector<Range> ranges_of(const Item& item) const {
        std::vector<Range> ranges;
        for (const std::uint64_t key : m_pass.keys(item)) {
            const auto slots = std::ranges::equal_range(m_index, key, {}, &Slot::key);
            if (slots.empty() ||
                (m_pass.equal_counts && slots.size() != std::ranges::equal_range(m_stated_index, key, {}, &Slot::key).size()))
                continue;
            ranges.emplace_back(std::ranges::lower_bound(slots, day_of(item) - days_apart_max, {}, &Slot::day) - m_index.begin(),
                                std::ranges::upper_bound(slots, day_of(item) + days_apart_max, {}, &Slot::day) - m_index.begin());
        }
        std::ranges::sort(ranges, {}, [](const Range& range) { return std::pair(range.second - range.first, range.first); });
        return ranges;
    }

    std::size_t next_unused(std::size_t from) {
        std::size_t at = from;
        while (at < m_index.size() && m_posted[m_index[at].item].used) at = std::max(at + 1, m_next[at]);
        while (from < at) from = std::max(from + 1, std::exchange(m_next[from], at));
        return at;
    }

    // The earliest comes first.
    std::vector<std::size_t> candidates(std::size_t i, bool with_used) {
        const auto next = [&](std::size_t at) { return with_used ? at : next_unused(at); };
        std::vector<std::size_t> found;
        ++m_search;
        for (const auto& [first, end] : ranges_of(m_stated[i]))
            for (std::size_t at = next(first); at < end && found.size() < m_candidates_max; at = next(at + 1))
                if (std::exchange(m_listed_in[m_index[at].item], m_search) != m_search) found.push_back(m_index[at].item);
        std::ranges::sort(found, {}, [&](std::size_t k) { return std::pair(m_posted[k].day, k); });
        return found;
    }

    std::optional<Assigned> best_unused(std::size_t i) {
        std::optional<Assigned> best;
        for (const std::size_t k : candidates(i, false))
            if (const auto evidence = m_pass.weigh(m_stated[i], m_posted[k]); evidence && (!best || rank({i, k, *evidence}) > rank(*best)))
                best = Assigned{i, k, *evidence};
        return best;
    }

    void take(const Assigned& pair) {
        m_stated[pair.stated].used = m_posted[pair.posted].used = true;
        m_owners[pair.posted] = pair;
    }

    // Returns the items that have lost all their candidates to others.
    std::vector<std::size_t> assign_best_first() {
        const auto is_worse = [&](const Assigned& a, const Assigned& b) {
            return std::tuple(rank(a), m_stated[b.stated].day, b.stated) < std::tuple(rank(b), m_stated[a.stated].day, a.stated);
        };
        std::priority_queue<Assigned, std::vector<Assigned>, decltype(is_worse)> queue(is_worse);
        for (std::size_t i = 0; i < m_stated.size(); ++i)
            if (const auto best = m_stated[i].used ? std::nullopt : best_unused(i)) queue.push(*best);
        std::vector<std::size_t> displaced;
        while (!queue.empty()) {
            const Assigned pair = queue.top();
            queue.pop();
            if (!m_posted[pair.posted].used)
                take(pair);
            else if (const auto other = best_unused(pair.stated))
                queue.push(*other);
            else
                displaced.push_back(pair.stated);
        }
        return displaced;
    }

    // Searches an augmenting path on which no assigned item gets weaker evidence. Each posting is tried once in the whole pass.
    bool make_room(std::size_t i, int strength_min, int depth) {
        if (const auto best = best_unused(i); best && best->evidence.strength() >= strength_min) {
            take(*best);
            return true;
        }
        if (depth == 0) return false;
        for (const std::size_t k : candidates(i, true)) {
            if (m_visited[k] || !m_owners[k]) continue;
            const auto evidence = m_pass.weigh(m_stated[i], m_posted[k]);
            if (!evidence || evidence->strength() < strength_min) continue;
            m_visited[k] = true;
            if (!make_room(m_owners[k]->stated, m_owners[k]->evidence.strength(), depth - 1)) continue;
            take({i, k, *evidence});
            return true;
        }
        return false;
    }

    Items &m_stated, &m_posted;
    const Pass& m_pass;
    std::size_t m_candidates_max;
    std::vector<Slot> m_index, m_stated_index;
    std::vector<std::size_t> m_next;                // all slots from this one to that one are used
    std::vector<std::optional<Assigned>> m_owners;  // by posting
    std::vector<bool> m_visited;
    std::vector<std::size_t> m_listed_in;  // by posting: the last search that has found it
    std::size_t m_search = 0;
};

}  // namespace

std::vector<Assigned> assign(Items& stated, Items& posted, const Pass& pass) {
    std::vector<Assigned> pairs;
    for (int round = 0; round < rounds_max; ++round) {
        const auto left = static_cast<std::size_t>(std::ranges::count(stated, false, &Item::used));
        if (left == 0) break;
        // The first round assigns nearly everything, so the next ones can search widely.
        const std::size_t width = round == 0 ? candidates_min : std::max(candidates_min, comparisons_per_round / left);
        const auto found = Assignment(stated, posted, pass, width).run();
        if (found.empty() && round > 0) break;
        pairs.insert(pairs.end(), found.begin(), found.end());
    }
    return pairs;
}

void mark_ambiguous(Items& stated, Items& posted, const Pass& pass, std::vector<Assigned>& pairs) {
    const auto is_identified = [&](const Assigned& pair) {
        return pair.evidence.identifier ||
               (pair.evidence.party && !stated[pair.stated].accounts.empty() && stated[pair.stated].accounts.front().is_iban());
    };
    if (std::ranges::all_of(pairs, is_identified)) return;
    Assignment search(stated, posted, pass, candidates_min, true);
    for (Assigned& pair : pairs)
        if (!is_identified(pair) && search.has_rival(pair)) pair.evidence.ambiguous = true;
}

}  // namespace indoubt::statements
