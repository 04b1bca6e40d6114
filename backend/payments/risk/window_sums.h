// SPDX-License-Identifier: GPL-3.0-or-later
// Amounts by time, and their sums over sliding windows. A window remembers where it last began, so a query visits only the amounts that
// have left it since then. Not thread-safe, even for queries.
#pragma once
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "base/wide_sum.h"

namespace indoubt::risk {

class WindowSums {
  public:
    using Place = std::pair<std::int64_t, std::uint64_t>;  // a payment's time and key

    bool insert(const Place& place, std::int64_t minor);  // false: it is already there
    void erase(const Place& place);
    std::size_t erase_until(std::int64_t at_ns);  // inclusive; returns how many it erased
    const std::map<Place, std::int64_t>& amounts() const { return m_amounts; }

    // The sum of the amounts that are later than `now_ns - length_ns`.
    base::WideSum sum(std::int64_t now_ns, std::int64_t length_ns) const;

  private:
    struct Window {
        std::int64_t length_ns, after_ns;
        base::WideSum sum;
    };
    void add_to_windows(std::int64_t at_ns, std::int64_t minor);

    std::map<Place, std::int64_t> m_amounts;
    mutable std::vector<Window> m_windows;
};

}  // namespace indoubt::risk
