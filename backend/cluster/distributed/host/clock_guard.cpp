// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/clock_guard.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <ctime>

#include "base/duration_text.h"
#include "net/hosts/cluster_file.h"

namespace indoubt::cluster {

static bool within_offset(std::int64_t a, std::int64_t b) { return std::abs(a - b) <= hosts::clock_offset_max_ns; }

std::int64_t system_time_ns() { return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count(); }

std::int64_t uptime_ns() {
    timespec now{};
    ::clock_gettime(CLOCK_BOOTTIME, &now);
    return now.tv_sec * 1'000'000'000 + now.tv_nsec;
}

std::int64_t ClockGuard::now_ns() const {
    const std::lock_guard lock(m_mutex);
    const std::int64_t system = m_system(), expected = m_boot_ns ? *m_boot_ns + m_uptime() : system;
    return within_offset(system, expected) ? system : expected;
}

bool ClockGuard::agrees_with(std::int64_t other) const { return within_offset(now_ns() - m_uptime(), other); }

void ClockGuard::compare(std::vector<std::int64_t> others, bool alone) {
    const std::lock_guard lock(m_mutex);
    const std::int64_t own = m_system() - m_uptime();
    const std::size_t agreeing = std::erase_if(others, [own](std::int64_t other) { return within_offset(own, other); });
    // A clock that has run steadily since it was trusted wins a tie. Any other needs a majority of the hosts that answer.
    const bool steady = m_boot_ns && m_offset_ns == 0 && within_offset(own, *m_boot_ns);
    if (steady ? agreeing + 1 >= others.size() : agreeing >= others.size() && (agreeing > 0 || alone)) {
        m_boot_ns = own;
        m_offset_ns = 0;
    } else if (!others.empty()) {
        std::ranges::sort(others);
        m_offset_ns = own - others[others.size() / 2];
    } else if (m_boot_ns) {
        m_offset_ns = within_offset(own, *m_boot_ns) ? 0 : own - *m_boot_ns;
    }
}

ClockGuard::State ClockGuard::state() const {
    const std::lock_guard lock(m_mutex);
    State state{m_boot_ns.has_value(), m_offset_ns != 0};
    if (state.off) {
        constexpr std::int64_t tenth_ns = 100'000'000;
        const Text offset = base::duration_text((std::abs(m_offset_ns) + tenth_ns / 2) / tenth_ns * tenth_ns);
        state.problem = m_offset_ns > 0
                            ? msg("the host's clock is %1 ahead of the other hosts; its nodes wait until the clock is corrected", offset)
                            : msg("the host's clock is %1 behind the other hosts; its nodes wait until the clock is corrected", offset);
    } else if (!state.trusted) {
        state.problem = msg("the host is waiting to compare its clock with another host");
    }
    return state;
}

}  // namespace indoubt::cluster
