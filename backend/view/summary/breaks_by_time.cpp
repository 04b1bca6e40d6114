// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/breaks_by_time.h"

#include <algorithm>
#include <bit>
#include <limits>

namespace indoubt::summary {

BreaksByTime::BreaksByTime(const std::vector<PastCause>& breaks) {
    for (const PastCause& one : breaks)
        m_all.push_back({one.since_hlc, one.until_hlc == 0 ? std::numeric_limits<std::int64_t>::max() : one.until_hlc, m_all.size()});
    std::stable_sort(m_all.begin(), m_all.end(), [](const One& a, const One& b) { return a.since_hlc < b.since_hlc; });
    const std::size_t leaves = std::bit_ceil(std::max<std::size_t>(m_all.size(), 1));
    m_longest.assign(2 * leaves, std::numeric_limits<std::int64_t>::min());
    for (std::size_t i = 0; i < m_all.size(); ++i) m_longest[leaves + i] = m_all[i].until_hlc;
    for (std::size_t i = leaves - 1; i > 0; --i) m_longest[i] = std::max(m_longest[2 * i], m_longest[2 * i + 1]);
}

bool BreaksByTime::each(std::int64_t from_hlc, std::int64_t until_hlc, const std::function<bool(std::size_t place)>& take) const {
    const auto begun =
        std::upper_bound(m_all.begin(), m_all.end(), until_hlc, [](std::int64_t hlc, const One& one) { return hlc < one.since_hlc; });
    const auto last = static_cast<std::size_t>(begun - m_all.begin());
    return last == 0 || each_of(1, 0, last, from_hlc, take);
}

// `first` is the first leaf of the node. `last` is one past the last outage that starts before the end of the range.
bool BreaksByTime::each_of(std::size_t node, std::size_t first, std::size_t last, std::int64_t from_hlc,
                           const std::function<bool(std::size_t place)>& take) const {
    if (first >= last || m_longest[node] < from_hlc) return true;
    const std::size_t leaves = m_longest.size() / 2;
    if (node >= leaves) return take(m_all[first].place);
    const std::size_t half = leaves / std::bit_floor(node) / 2;
    return each_of(2 * node, first, last, from_hlc, take) && each_of(2 * node + 1, first + half, last, from_hlc, take);
}

}  // namespace indoubt::summary
