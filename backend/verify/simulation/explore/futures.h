// SPDX-License-Identifier: GPL-3.0-or-later
// What may still come of each state that a complete search has seen: a COMMIT, an ABORT, both or neither. Memory: four bytes a transition.
#pragma once
#include "verify/simulation/explore/search.h"

namespace indoubt::simulation::explore {

enum Future : std::uint8_t { may_commit = 1, may_abort = 2 };

// `decided`: what has already happened in a state. `visit` is called once for every transition, with the ids of both ends.
std::vector<std::uint8_t> futures_of(Model& model, const StateSet& seen, const std::function<std::uint8_t(const std::uint32_t*)>& decided,
                                     const std::function<void(std::uint32_t action, std::uint32_t from, std::uint32_t to)>& visit);

}  // namespace indoubt::simulation::explore
