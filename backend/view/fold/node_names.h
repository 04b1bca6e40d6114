// SPDX-License-Identifier: GPL-3.0-or-later
// Node names as arguments of messages.
#pragma once
#include <algorithm>
#include <vector>

#include "base/text.h"
#include "view/fold/transaction.h"

namespace indoubt::view {

inline std::vector<Text> names_of(const std::vector<NodeId>& nodes) {
    std::vector<Text> names;
    for (const NodeId node : nodes) names.push_back(base::verbatim(node.name()));
    return names;
}

template <class Which>
std::vector<NodeId> branches_where(const Transaction& tx, const Which& which) {
    std::vector<NodeId> nodes;
    for (const Branch& branch : tx.branches)
        if (which(branch)) nodes.push_back(branch.node);
    std::ranges::sort(nodes);
    return nodes;
}

// "A, B and C", in the order of the timeline's lanes.
inline Text listed(std::vector<NodeId> nodes) {
    std::ranges::sort(nodes);
    return base::join_and(names_of(nodes));
}

}  // namespace indoubt::view
