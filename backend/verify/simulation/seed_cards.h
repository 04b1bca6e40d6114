// SPDX-License-Identifier: GPL-3.0-or-later
// Card authorisations, captures, releases and refunds during the faults of some runs. Sometimes two follow-ups of a payment are concurrent.
#pragma once
#include "verify/simulation/operators.h"
#include "verify/simulation/seed_dated.h"

namespace indoubt::simulation {

// Whether the run of this seed has card payments. It uses its own random sequence, so that other runs are unaffected.
bool has_cards(std::uint64_t seed);
std::vector<events::AccountLine> card_accounts(NodeId participant);

enum class Numbers : std::uint8_t {
    kept,
    ignored
};  // ignored: tests only. Each client invents its own keys, which the checker must detect
void plan_cards(World& world, Coverage& coverage, std::uint64_t seed, Trouble trouble, Numbers numbers);

}  // namespace indoubt::simulation
