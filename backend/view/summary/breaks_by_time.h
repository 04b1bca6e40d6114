// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the breakdowns of a stretch of time without a look at all others: a report has thousands of late payments, and a bad week as many
// breakdowns.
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
    // Places in the list, as they began, of those that PastCause::meets() the stretch. `take` says whether to go on; false: it did not.
    bool each(std::int64_t from_hlc, std::int64_t until_hlc, const std::function<bool(std::size_t place)>& take) const;

  private:
    struct One {
        std::int64_t since_hlc, until_hlc;
        std::size_t place;
    };
    bool each_of(std::size_t node, std::size_t first, std::size_t last, std::int64_t from_hlc,
                 const std::function<bool(std::size_t place)>& take) const;
    std::vector<One> m_all;               // as they began
    std::vector<std::int64_t> m_longest;  // a tree over them: the latest end of each half, and so on; the whole is its node 1
};

}  // namespace indoubt::summary
