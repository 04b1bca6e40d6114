// SPDX-License-Identifier: GPL-3.0-or-later
// A node's clocks in virtual time. Its UTC clock may stand wrong and drift; the host's and the cluster's never do.
#pragma once
#include "engine/ports/ports.h"
#include "verify/simulation/scheduler.h"

namespace indoubt::simulation {

inline constexpr std::int64_t epoch_ns = 1'262'304'000'000'000'000;  // 2010-01-01T00:00:00Z: every run begins here

class NodeClock final : public ports::Clock {
  public:
    explicit NodeClock(const Scheduler& scheduler) : m_scheduler(&scheduler) {}
    std::int64_t now_ns() const override { return epoch_ns + m_scheduler->now_ns() + skew_ns + m_scheduler->now_ns() / 1'000'000 * drift_ppm; }
    std::int64_t host_ns() const override { return epoch_ns + m_scheduler->now_ns(); }
    std::int64_t cluster_ns() const override { return m_scheduler->now_ns(); }
    events::Day today() const override { return first_day + static_cast<events::Day>(days_begun()); }
    std::int64_t today_until_ns() const override { return midnight_ns + days_begun() * day_ns; }

    std::int64_t skew_ns = 0, drift_ppm = 0;
    std::int64_t midnight_ns = day_ns;  // virtual time at which the second day begins: lives of seconds see one, too

    static constexpr std::int64_t day_ns = 86'400'000'000'000;
    static constexpr events::Day first_day = static_cast<events::Day>(epoch_ns / day_ns);

  private:
    std::int64_t days_begun() const { return m_scheduler->now_ns() < midnight_ns ? 0 : 1 + (m_scheduler->now_ns() - midnight_ns) / day_ns; }
    const Scheduler* m_scheduler;
};

}  // namespace indoubt::simulation
