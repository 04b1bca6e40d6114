// SPDX-License-Identifier: GPL-3.0-or-later
// What a start would find out about the machine's clock (events/clock_gap.h), from the logs of a stopped cluster. It changes nothing.
#pragma once
#include <cstdint>
#include <optional>

#include "engine/ports/ports.h"
#include "events/clock_gap.h"

namespace indoubt::cluster {

class LoggedClock {
  public:
    void add(const events::ClusterShape& shape, base::NodeId node, const ports::Recovered& log);
    events::ClockCheck check(std::int64_t machine_ns) const;

  private:
    std::optional<events::Safeguard> m_newest;
    std::int64_t m_last_hlc = 0;
};

}  // namespace indoubt::cluster
