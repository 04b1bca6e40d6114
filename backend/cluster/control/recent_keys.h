// SPDX-License-Identifier: GPL-3.0-or-later
// The idempotency keys seen within the last minute. Two sets rotate: the older is discarded when the newer is a minute old. Each holds half
// a million keys in about 20 MB, so they rotate sooner above about 8,000 keys per second.
#pragma once
#include <chrono>
#include <cstdint>
#include <string>
#include <unordered_set>

namespace indoubt::cluster {

class RecentKeys {
  public:
    using Time = std::chrono::steady_clock::time_point;
    static constexpr std::chrono::seconds known_for{60};  // the minimum retention after a key was last seen
    static constexpr std::size_t most = 500'000;

    bool add(const std::string& key, Time now);  // false: the key was already known
    void forget_old(Time now);
    bool empty() const { return m_now.empty() && m_before.empty(); }

  private:
    void take_turns(Time now);

    std::unordered_set<std::uint64_t> m_now, m_before;  // hashes
    Time m_since;                                       // when m_now received its first key
};

}  // namespace indoubt::cluster
