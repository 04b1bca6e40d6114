// SPDX-License-Identifier: GPL-3.0-or-later
// The clusters that simulations and explorations run on: T coordinates, A, B, C ... participate, T2, T3 ... are the further managers
// (acceptors or replicas) that tolerate faults. Co-located: the managers are participants, as far as there are so many, and A coordinates.
#pragma once
#include <cstdint>

#include "events/record.h"

namespace indoubt::simulation {

struct ShapeSetup {
    events::ProtocolChoice protocol;
    std::uint32_t participants = 3;
    std::uint32_t faults = 0;    // F: 2F+1 managers
    bool colocated = false;      // needs participants >= F+1: those managers that are active
};

// Members: the coordinator, the participants, the further managers.
events::ClusterShape make_shape(const ShapeSetup& setup);
// Adds the node that stands for etcd, if the protocol needs it and it is not a member yet.
void add_store(events::ClusterShape& shape);

}  // namespace indoubt::simulation
