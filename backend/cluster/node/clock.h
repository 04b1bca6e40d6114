// SPDX-License-Identifier: GPL-3.0-or-later
// The clock of all nodes of this process. People are told what the computer's clock says at that moment, however it was set since. The
// host clock orders events and says how old things are: it never goes back, and is never behind the computer's clock, so it jumps ahead
// when a computer wakes up. Timers run on the monotonic clock, which stands still meanwhile: nobody is late who could not be heard. Any
// thread.
#pragma once
#include <algorithm>
#include <chrono>
#include <functional>
#include <mutex>

#include "engine/ports/ports.h"

namespace indoubt::cluster {

class HostClock : public ports::Clock {
  public:
    // `wall_ns`: the computer's clock, UTC; empty: this one's. Tests set theirs.
    explicit HostClock(std::function<std::int64_t()> wall_ns = {}) : m_wall_ns(wall_ns ? std::move(wall_ns) : system_ns) {}
    std::int64_t now_ns() const override { return m_wall_ns(); }
    // After the computer's clock was set back this one is ahead. It goes on a little slower until the other has caught up: ages are about
    // right all the time, and an hour is made good in eight.
    std::int64_t host_ns() const override {
        const std::lock_guard lock(m_mutex);
        return go_on();
    }
    // From here on host_ns() is after this hlc: the order of events outlives what people do to clocks between two starts.
    void start_after(std::int64_t hlc) {
        const std::lock_guard lock(m_mutex);
        m_host = std::max(go_on(), hlc + 1);
    }
    std::int64_t cluster_ns() const override { return steady_ns(); }
    events::Day today() const override { return events::day_of_ns(now_ns()); }
    // Until midnight, so that all nodes change the day together, and for at most 10 s, because people set clocks and computers sleep. The
    // search begins a second ago, in case today() was read just before midnight.
    std::int64_t today_until_ns() const override {
        constexpr std::int64_t second_ns = 1'000'000'000, trusted_ns = 10 * second_ns, shortest_ns = 1'000'000;
        const std::int64_t steady = steady_ns(), now = now_ns();
        const events::Day before = events::day_of_ns(now - second_ns);
        std::int64_t until = now / second_ns * second_ns;
        while (until < now + trusted_ns && events::day_of_ns(until) == before) until += second_ns;
        return steady + std::clamp(until - now, shortest_ns, trusted_ns);
    }
    static std::chrono::steady_clock::time_point at_cluster_ns(std::int64_t ns) { return std::chrono::steady_clock::time_point(std::chrono::nanoseconds(ns)); }

  private:
    static std::int64_t steady_ns() { return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::steady_clock::now().time_since_epoch()).count(); }
    static std::int64_t system_ns() { return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count(); }
    std::int64_t go_on() const {  // m_mutex
        const std::int64_t steady = steady_ns(), passed = steady - m_steady;
        m_steady = steady;
        return m_host = std::max(m_wall_ns(), m_host + passed - passed / 8);
    }
    const std::function<std::int64_t()> m_wall_ns;
    mutable std::mutex m_mutex;
    mutable std::int64_t m_host = 0, m_steady = steady_ns();  // what it said last, and when
};

}  // namespace indoubt::cluster
