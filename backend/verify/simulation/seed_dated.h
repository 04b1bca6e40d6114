// SPDX-License-Identifier: GPL-3.0-or-later
// Customers who name a day. In some lives the next day begins while things go wrong.
#pragma once
#include <optional>

#include "verify/simulation/operators.h"

namespace indoubt::simulation {

struct Trouble {
    std::int64_t from_ns, until_ns;
};

// When the next day begins in the life of this seed; null: nobody names a day. Both draw from sequences of their own, so that all other
// lives stay as they are.
std::optional<std::int64_t> midnight_of(std::uint64_t seed, Trouble trouble);
void plan_dated(World& world, Clients& clients, Coverage& coverage, std::uint64_t seed, Trouble trouble, std::int64_t midnight_ns);

}  // namespace indoubt::simulation
