// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/control/recent_keys.h"

#include <functional>
#include <utility>

namespace indoubt::cluster {

bool RecentKeys::add(const std::string& key, Time now) {
    forget_old(now);
    if (m_now.size() >= most) take_turns(now);
    if (m_now.empty()) m_since = now;
    const std::uint64_t hash = std::hash<std::string>{}(key);
    return m_now.insert(hash).second && !m_before.contains(hash);
}

void RecentKeys::forget_old(Time now) {
    if (now - m_since < known_for) return;
    const bool both = now - m_since >= 2 * known_for;
    take_turns(now);
    if (both) m_before = {};
}

void RecentKeys::take_turns(Time now) {
    m_before = std::exchange(m_now, {});
    m_since = now;
}

}  // namespace indoubt::cluster
