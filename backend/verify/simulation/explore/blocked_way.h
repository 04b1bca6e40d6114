// SPDX-License-Identifier: GPL-3.0-or-later
// Ways to see what classify_blocking() counts: for each kind of blocked branch a nearest state of the cluster as it is, which a scenario
// can lead to.
#pragma once
#include "verify/simulation/explore/blocking.h"

namespace indoubt::simulation::explore {

// Fills in steps and scenario of whatever is found among the `states_max` states that come first; the rest stays without.
void show_ways(const ClusterSetup& setup, std::vector<Blocking>& who, std::uint32_t states_max = 30'000, const Teller& progress = {});

}  // namespace indoubt::simulation::explore
