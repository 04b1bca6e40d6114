// SPDX-License-Identifier: GPL-3.0-or-later
// An interval tree that finds the outages of a time range. A report can have thousands of delayed payments and as many outages.
#pragma once
#include <cstdint>
#include <functional>
#include <vector>

#include "view/summary/past_cause.h"

namespace indoubt::summary {

class BreaksByTime {
  public:
    BreaksByTime() = default;
    explicit BreaksByTime(const std::vector<PastCause>& breaks);
    // Visits the indexes of the outages that overlap the range, by start time. If `take` returns false, it stops and returns false.
    bool each(std::int64_t from_hlc, std::int64_t until_hlc, const std::function<bool(std::size_t place)>& take) const;

  private:
    struct One {
        std::int64_t since_hlc, until_hlc;
        std::size_t place;
    };
    bool each_of(std::size_t node, std::size_t first, std::size_t last, std::int64_t from_hlc,
                 const std::function<bool(std::size_t place)>& take) const;
    std::vector<One> m_all;               // ordered by start time
    std::vector<std::int64_t> m_longest;  // a binary tree of the latest end in each subtree; the root has index 1
};

}  // namespace indoubt::summary
