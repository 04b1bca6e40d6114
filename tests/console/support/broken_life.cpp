// SPDX-License-Identifier: GPL-3.0-or-later
#include "console/support/broken_life.h"

#include <algorithm>

#include "verify/simulation/explore/run.h"
#include "verify/simulation/scenario.h"

namespace indoubt::tests {

BrokenLife broken_life(const std::string& protocol) {
    simulation::explore::ExploreOptions options;
    options.setup.protocol.name = protocol;
    options.setup.participants = protocol == "x-majority-2pc" ? 3 : 2;
    options.setup.crashes = options.setup.restarts = protocol == "x-quorum-commit-3pc" ? 0 : 1;
    options.setup.faults = protocol == "x-unfenced-backup" ? 1 : 0;
    options.exact = true;
    options.classify = false;
    const auto found = simulation::explore::explore(options);
    if (!found.ok() || found->violations.empty()) return {};
    auto played = simulation::run_scenario(found->violations.front().scenario, protocol);
    if (!played.ok()) return {};
    const auto broken = std::find_if(played->invariants.begin(), played->invariants.end(), [](const auto& one) { return !one.holds && one.event; });
    if (broken == played->invariants.end()) return {};
    BrokenLife life{std::move(played->trace), broken->name, {}, *broken->event};
    for (const auto& event : life.trace)
        if (event.ref() == life.event) life.xid = event.xid;
    return life;
}

}  // namespace indoubt::tests
