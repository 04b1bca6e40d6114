// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster can stand for database servers of the user's own (cluster/xa/database_nodes.h). Its transactions were begun by other programs,
// whose managers are no nodes of it: nobody here can start or ask one.
#pragma once
#include <algorithm>

#include "view/fold/view.h"

namespace indoubt::view {

inline constexpr NodeId own_node = NodeId::of("INDOUBT");  // the coordinator of such a cluster, and of no other one

inline bool has_databases(const events::ClusterShape& shape) { return shape.coordinator == own_node; }

// `manager` is another program. False while nobody has said which nodes there are, and for no node at all.
inline bool is_foreign(const View& view, NodeId manager) {
    const events::ClusterShape* const shape = view.shape();
    return shape && !manager.empty() && std::ranges::none_of(shape->members, [&](const auto& member) { return member.node == manager; });
}

// A node that is none: the view has it because it has begun a transaction.
inline bool is_other_program(const View& view, NodeId node) {
    return view.shape() && has_databases(*view.shape()) && is_foreign(view, node);
}

}  // namespace indoubt::view
