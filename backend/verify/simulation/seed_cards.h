// SPDX-License-Identifier: GPL-3.0-or-later
// Clerks who authorise cards, capture, release and refund. In some lives, while things go wrong; sometimes two continue a payment at once.
#pragma once
#include "verify/simulation/operators.h"
#include "verify/simulation/seed_dated.h"

namespace indoubt::simulation {

// Whether anybody has a card in the life of this seed. It draws from a sequence of its own, so that all other lives stay as they are.
bool has_cards(std::uint64_t seed);
std::vector<events::AccountLine> card_accounts(NodeId participant);

enum class Numbers : std::uint8_t {
    kept,
    ignored
};  // ignored: tests only. Each makes up keys of their own, which the checker must find out
void plan_cards(World& world, Coverage& coverage, std::uint64_t seed, Trouble trouble, Numbers numbers);

}  // namespace indoubt::simulation
