// SPDX-License-Identifier: GPL-3.0-or-later
// A replicated protocol decides only while a majority of the nodes that keep its decisions can communicate. Without one, the nodes that
// remain are healthy and must not be blamed.
#pragma once
#include <optional>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

struct LostMajority {
    std::vector<NodeId> keepers;  // the replicas or acceptors, or in three-phase commit the branches that move money
    std::vector<NodeId> away;     // those that are down, suspended or unreachable
    std::size_t available = 0;    // the most that can communicate
    bool of_branches = false;
    std::size_t needed() const { return keepers.size() / 2 + 1; }
};

// The replicas or acceptors of a protocol; empty if it has none. A null `tx` stands for a new payment.
std::vector<NodeId> replicas_of(const events::ClusterShape* shape, const Transaction* tx);
// Empty if the payment is decided or can be.
std::optional<LostMajority> lost_majority(const std::vector<NodeRow>& nodes, const events::ClusterShape* shape,
                                          const std::vector<CutLink>& cuts, const Transaction* tx);
// The lost majority that this unavailable node or cut link is a part of.
std::optional<LostMajority> lost_majority(const View& view, const Cause& cause);

// A cause whose node is etcd. Coordinators report that they cannot use it.
bool is_etcd(NodeId node);
const NodeRow* etcd_reporter(const std::vector<NodeRow>& nodes);  // a running coordinator that does; null if there is none

}  // namespace indoubt::view
