// SPDX-License-Identifier: GPL-3.0-or-later
// Scheduled payments in a seeded run. In some runs, the next day begins during the faults.
#pragma once
#include <optional>

#include "verify/simulation/operators.h"

namespace indoubt::simulation {

struct Trouble {
    std::int64_t from_ns, until_ns;
};

// When the next day begins in the run of this seed; empty if it has no scheduled payments. Both functions use their own random sequences,
// so that other runs are unaffected.
std::optional<std::int64_t> midnight_of(std::uint64_t seed, Trouble trouble);
void plan_dated(World& world, Clients& clients, Coverage& coverage, std::uint64_t seed, Trouble trouble, std::int64_t midnight_ns);

}  // namespace indoubt::simulation
