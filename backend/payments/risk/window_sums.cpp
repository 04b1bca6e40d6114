// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/risk/window_sums.h"

#include <algorithm>
#include <limits>

namespace indoubt::risk {

void WindowSums::add_to_windows(std::int64_t at_ns, std::int64_t minor) {
    for (Window& window : m_windows)
        if (at_ns > window.after_ns) window.sum += minor;
}

bool WindowSums::insert(const Place& place, std::int64_t minor) {
    const bool is_new = m_amounts.try_emplace(place, minor).second;
    if (is_new) add_to_windows(place.first, minor);
    return is_new;
}

void WindowSums::erase(const Place& place) {
    if (const auto found = m_amounts.extract(place)) add_to_windows(found.key().first, -found.mapped());
}

std::size_t WindowSums::erase_until(std::int64_t at_ns) {
    std::size_t count = 0;
    for (; !m_amounts.empty() && m_amounts.begin()->first.first <= at_ns; ++count) erase(m_amounts.begin()->first);
    return count;
}

base::WideSum WindowSums::sum(std::int64_t now_ns, std::int64_t length_ns) const {
    auto window = std::ranges::find(m_windows, length_ns, &Window::length_ns);
    if (window == m_windows.end()) window = m_windows.insert(window, Window{length_ns, std::numeric_limits<std::int64_t>::max(), 0});
    const std::int64_t after_ns = now_ns - length_ns, previous_ns = std::exchange(window->after_ns, after_ns);
    const auto [low_ns, high_ns] = std::minmax(after_ns, previous_ns);
    for (auto one = m_amounts.lower_bound({low_ns + 1, 0}); one != m_amounts.end() && one->first.first <= high_ns; ++one)
        window->sum += after_ns < previous_ns ? one->second : -one->second;
    return window->sum;
}

}  // namespace indoubt::risk
