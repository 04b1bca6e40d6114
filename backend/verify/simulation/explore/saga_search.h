// SPDX-License-Identifier: GPL-3.0-or-later
// Searches every state of a saga whose steps are atomic. A counterexample becomes a scenario for the real coordinator and banks.
#pragma once
#include "verify/simulation/explore/run.h"
#include "verify/simulation/saga.h"

namespace indoubt::simulation::explore {

// A saga from Mara at A to a shop at B, as a scenario file without moves.
std::string saga_scenario(SagaVariant variant);

base::Result<Exploration> explore_saga(SagaVariant variant, std::uint32_t crashes, const Bounds& bounds);

}  // namespace indoubt::simulation::explore
