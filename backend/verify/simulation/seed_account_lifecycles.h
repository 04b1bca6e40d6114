// SPDX-License-Identifier: GPL-3.0-or-later
// Banks that change their accounts while payments and faults go on: credit lines, ceilings, limits, freezing and closing.
#pragma once
#include "verify/simulation/seed_dated.h"

namespace indoubt::simulation {

// In some lives. It draws from a sequence of its own, so that all others stay as they are.
void plan_account_lifecycles(World& world, Coverage& coverage, std::uint64_t seed, Trouble trouble);

}  // namespace indoubt::simulation
