// SPDX-License-Identifier: GPL-3.0-or-later
// A search for a violation along likely traces. Breadth first, a search meets every order of all early steps before it reaches the first
// decision. This one sorts states by what the invariants read: how many branches have said YES, committed and aborted, what the managers
// have decided, and how many crashes it took. Each such situation gets its share of the search, however deep it lies: the largest where
// somebody has committed, since it takes a commit to break consistency or validity, and less with every crash. Within a situation it
// takes first the states in which a node does something new, so it tries few of the orders of steps that it knows. Of those it prefers
// traces on which one node goes on alone, so that what the others send it is late.
//
// It knows no protocol and draws no random number. It proves nothing, and its counterexample need not be a shortest one.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "verify/simulation/explore/cluster_model.h"

namespace indoubt::simulation::explore {

struct LikelyTrace {
    std::string invariant;                   // broken; empty: none was found
    std::vector<std::uint32_t> trace_steps;  // to it, shortened
    std::uint64_t states = 0;                // looked at
};

// Ends at the first violation, at the bounds of states and memory, or when `goes_on` returns false.
LikelyTrace search_likely_traces(ClusterModel& model, const Bounds& bounds, const std::function<bool()>& goes_on = {});

}  // namespace indoubt::simulation::explore
