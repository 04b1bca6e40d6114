// SPDX-License-Identifier: GPL-3.0-or-later
// External accounts in a seeded run: their faults, and the comparison of what they did with the nodes' logs.
#pragma once
#include <string>

#include "verify/simulation/world.h"

namespace indoubt::simulation {

// Makes the accounts unreliable until `until_ns`. In some runs an administrator also ends branches by hand.
void plan_accounts_faults(World& world, base::Prng& prng, std::int64_t until_ns);
// Returns the first contradiction between the accounts and the trace of a run that has come to rest, or an empty string.
std::string compare_accounts(World& world);

}  // namespace indoubt::simulation
