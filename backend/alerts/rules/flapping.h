// SPDX-License-Identifier: GPL-3.0-or-later
// Notices nodes that keep failing and returning. Each of their outages may be too short for an alert. One thread at a time.
#pragma once
#include <map>

#include "alerts/rules/findings.h"
#include "base/clock.h"

namespace indoubt::rules {

class Flapping {
  public:
    // Call it regularly, with the findings of the causes.
    Findings update(const Findings& causes, base::Clock::Time now, std::int64_t now_ns);

  private:
    struct Run {
        std::size_t outages = 0;
        std::int64_t since_ns = 0;
        base::Clock::Time changed;
        bool away = false;
    };
    std::map<std::string, Run> m_runs;  // by node
};

}  // namespace indoubt::rules
