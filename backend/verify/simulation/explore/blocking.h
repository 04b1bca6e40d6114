// SPDX-License-Identifier: GPL-3.0-or-later
// Who is blocked in which of the states that a complete search has seen. A branch is blocked where it is prepared and undecided, and no
// deliveries, time-outs, votes and syncs, in any order, lead to its decision: only a restart can, or nothing. Where they lead to an
// election above the largest ballot that is searched, with a quorum up for it, the search does not know: such a state is counted apart.
#pragma once
#include <string>

#include "base/text.h"
#include "verify/simulation/explore/cluster_model.h"

namespace indoubt::simulation::explore {

// A prepared branch that no sequence of deliveries, time-outs, votes and syncs frees, and the least that would.
struct Blocking {
    std::string who;           // "B"
    Text freed_by;             // "restart of T"; "more than one restart"; "nothing within this budget"
    std::uint64_t states = 0;  // in how many states
    // A nearest one of them, and how it comes to that (blocked_way.h); empty: none was found, or no scenario can begin so.
    std::vector<Text> steps = {};
    std::string scenario = {};
};
// "restart of T or A", of whichever frees it at once; else how it stands.
Text freeing_words(const std::vector<std::uint32_t>& frees, bool any_restart, const std::function<std::string(std::uint32_t)>& name);
// A node that is up with these deeds is prepared and undecided.
inline bool in_doubt(std::uint32_t deeds) { return (deeds & said_yes) != 0 && (deeds & (did_commit | did_abort)) == 0; }
// Of a node: it waits for no decision; it does, and an election beyond the search would go on; it does.
enum class Stand : std::uint8_t { settled, beyond, waits };

struct Blocked {
    bool finished = false;     // else it was cancelled
    std::uint64_t states = 0;  // with at least one blocked branch
    std::uint64_t beyond = 0;  // where nobody is, and somebody's decision lies beyond the search
    std::vector<Blocking> who;
};

// `stand`: of this node, up, in this state. Walks all transitions again, until nothing changes: 3 to 6 times the search.
// Actions are packed as pack_action() does. Every state names the same nodes, so none may have been renamed (Reductions::symmetry).
Blocked classify_blocking(Model& model, const StateSet& seen, const std::vector<std::string>& nodes,
                          const std::function<Stand(const std::uint32_t* state, std::uint32_t node)>& stand, const Teller& progress = {});

}  // namespace indoubt::simulation::explore
