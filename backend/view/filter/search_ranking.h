// SPDX-License-Identifier: GPL-3.0-or-later
// The order of search results, for exact and for near matches, and what a result lacks. Pure; any thread.
#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "view/filter/filter.h"
#include "view/filter/typed_search.h"

namespace indoubt::view {

// Lower is closer.
struct Closeness {
    enum class Named : std::uint8_t { by_reference, by_key, no };
    Named named = Named::no;        // whether its whole reference or idempotency key was typed
    std::size_t ignored = 0;        // the typed words that it lacks
    std::int64_t distance = 0;      // of the other words; 0 if each is a whole name, amount, day or type
    bool longer_reference = false;  // a typed number only begins or lies within its reference, as INV-2041 does in INV-2041-1A9
    bool operator<(const Closeness& other) const {
        return std::tie(named, ignored, distance) < std::tie(other.named, other.ignored, other.distance);
    }
};

// The typed words that at least one of the payments lacks, and those of the others that at least one has only approximately.
struct Differences {
    std::vector<std::string> ignored, approximate;
};

class SearchRanking {
  public:
    SearchRanking(const TypedSearch& search, std::int64_t now_ns, Zone zone);
    Closeness closeness(const Transaction& payment) const;
    void sort(std::vector<TransactionPtr>& payments) const;  // the closest first; equally close ones keep their order
    Differences differences(std::span<const TransactionPtr> payments) const;

  private:
    struct Word {
        TypedWord typed;
        Filter exact, near;
    };
    std::int64_t distance(const Word& word, const Transaction& payment) const;
    std::vector<Word> m_words;
    std::vector<std::string> m_references;
    std::string m_phrase;  // the whole text, if it has several words and nothing else
    FilterContext m_context;
};

}  // namespace indoubt::view
