// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a wrong clock out of the logs. The hybrid clock never goes back, so one time from the future would reach every host permanently.
// The system clock is trusted once other hosts agree with it. If it then jumps, the last trusted time is carried forward. Any thread.
#pragma once
#include <functional>
#include <mutex>
#include <optional>
#include <vector>

#include "base/text.h"

namespace indoubt::cluster {

std::int64_t system_time_ns();
std::int64_t uptime_ns();  // monotonic, and includes the time in suspension

class ClockGuard {
  public:
    using Source = std::function<std::int64_t()>;
    explicit ClockGuard(Source system = system_time_ns, Source uptime = uptime_ns)
        : m_system(std::move(system)), m_uptime(std::move(uptime)) {}

    std::int64_t now_ns() const;
    // `others` holds, for each host that answers, its system time minus the uptime here. With `alone`, no such host is needed.
    void compare(std::vector<std::int64_t> others, bool alone);
    bool agrees_with(std::int64_t other) const;

    struct State {
        bool trusted = false;  // now_ns() may enter a log; it stays true
        bool off = false;      // the system clock is known to be wrong
        Text problem = {};     // empty if the nodes may run
    };
    State state() const;

  private:
    const Source m_system, m_uptime;
    mutable std::mutex m_mutex;
    std::optional<std::int64_t> m_boot_ns;  // the trusted time minus the uptime
    std::int64_t m_offset_ns = 0;           // of a clock that is off
};

}  // namespace indoubt::cluster
