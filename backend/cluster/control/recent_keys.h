// SPDX-License-Identifier: GPL-3.0-or-later
// Which idempotency keys came within the last minute. Two sets take turns: one is forgotten when the other is a minute old. Each holds half
// a million keys in some 20 MB; where more than that come in a minute, 8,000 a second, the sets take turns sooner.
#pragma once
#include <chrono>
#include <cstdint>
#include <string>
#include <unordered_set>

namespace indoubt::cluster {

class RecentKeys {
  public:
    using Time = std::chrono::steady_clock::time_point;
    static constexpr std::chrono::seconds known_for{60};  // at least, after a key came last
    static constexpr std::size_t most = 500'000;

    bool add(const std::string& key, Time now);  // false: it came before
    void forget_old(Time now);
    bool empty() const { return m_now.empty() && m_before.empty(); }

  private:
    void take_turns(Time now);

    std::unordered_set<std::uint64_t> m_now, m_before;  // hashes
    Time m_since;                                       // the first of m_now
};

}  // namespace indoubt::cluster
