// SPDX-License-Identifier: GPL-3.0-or-later
// A search judges states, by what single nodes have done: four invariants can be read off that. All others are of a whole life. So some
// of the random walks are taken again as scenarios, on the same cores, with every checker looking on.
#pragma once
#include "verify/simulation/explore/walk.h"

namespace indoubt::simulation::explore {

struct Judged {
    std::uint64_t walks = 0;        // taken again
    std::string invariant;          // broken; empty: none
    Text why;                       // the checker's reason
    std::vector<std::uint32_t> way;
};

Judged judge(ClusterModel& model, const std::vector<std::vector<std::uint32_t>>& ways);

}  // namespace indoubt::simulation::explore
