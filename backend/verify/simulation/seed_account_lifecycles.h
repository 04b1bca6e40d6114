// SPDX-License-Identifier: GPL-3.0-or-later
// Changes accounts during payments and faults: overdraft limits, maximum balances, daily limits, freezing and closing.
#pragma once
#include "verify/simulation/seed_dated.h"

namespace indoubt::simulation {

// Acts only in some runs. It uses its own random sequence, so that other runs are unaffected.
void plan_account_lifecycles(World& world, Coverage& coverage, std::uint64_t seed, Trouble trouble);

}  // namespace indoubt::simulation
