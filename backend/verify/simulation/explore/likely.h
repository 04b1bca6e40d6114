// SPDX-License-Identifier: GPL-3.0-or-later
// A search for a violation along likely traces. A breadth-first search visits every ordering of the early steps before it reaches the first
// decision. This search instead groups states into situations by what the invariants read: how many branches have voted YES, committed and
// aborted, what the managers have decided, and how many crashes have occurred. Each situation gets a share of the search, regardless of its
// depth. The share is largest where a node has committed, because violating consistency or validity requires a commit, and it shrinks with
// every crash. Within a situation, states in which a node does something new come first, so few reorderings of known steps are tried. Among
// those, it prefers traces in which one node runs alone, so that messages from the others arrive late.
//
// The search is independent of the protocol and uses no random numbers. It proves nothing, and its counterexample need not be the shortest.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "verify/simulation/explore/cluster_model.h"

namespace indoubt::simulation::explore {

struct LikelyTrace {
    std::string invariant;                   // the violated one; empty: none was found
    std::vector<std::uint32_t> trace_steps;  // the counterexample, shortened
    std::uint64_t states = 0;                // visited
};

// Ends at the first violation, at the bounds of states and memory, or when `goes_on` returns false.
LikelyTrace search_likely_traces(ClusterModel& model, const Bounds& bounds, const std::function<bool()>& goes_on = {});

}  // namespace indoubt::simulation::explore
