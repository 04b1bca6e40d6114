// SPDX-License-Identifier: GPL-3.0-or-later
// Merges time intervals, which may arrive in any order, into runs. Memory grows with the number of runs, not with that of the intervals.
#pragma once
#include <cstdint>
#include <iterator>
#include <limits>
#include <map>
#include <utility>

namespace indoubt::summary {

inline constexpr std::int64_t unending = std::numeric_limits<std::int64_t>::max();

// `Content` has a method merge(const Content&), which adds content that does not start earlier.
template <class Content>
class Runs {
  public:
    struct Run {
        std::int64_t until_hlc = 0;  // may be `unending`
        Content content;
    };

    // Intervals that are at most `gap_ns` apart belong to the same run.
    void add(std::int64_t since_hlc, std::int64_t until_hlc, Content content, std::int64_t gap_ns) {
        auto run = m_runs.emplace(since_hlc, Run{until_hlc, std::move(content)});
        if (run != m_runs.begin() && since_hlc - gap_ns <= std::prev(run)->second.until_hlc) --run;
        for (auto next = std::next(run); next != m_runs.end() && next->first - gap_ns <= run->second.until_hlc; next = m_runs.erase(next)) {
            if (next->second.until_hlc > run->second.until_hlc) run->second.until_hlc = next->second.until_hlc;
            run->second.content.merge(next->second.content);
        }
    }
    const std::multimap<std::int64_t, Run>& by_start() const { return m_runs; }

  private:
    std::multimap<std::int64_t, Run> m_runs;
};

}  // namespace indoubt::summary
