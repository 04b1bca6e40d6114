// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster can stand for database servers of the user's own (cluster/xa/database_nodes.h). Its transactions were begun by other programs,
// whose managers are no nodes of it: nobody here can start or ask one.
#pragma once
#include <algorithm>

#include "base/text.h"
#include "view/fold/view.h"

namespace indoubt::view {

inline constexpr NodeId own_node = NodeId::of("INDOUBT");     // the coordinator of such a cluster, and of no other one
inline constexpr NodeId unknown_program = NodeId::of("app");  // stands for every transaction manager that is not recognised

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

// Such programs by the names that people know. A node name has room for only 8 letters, as in "pg-subs".
// "SQLAlchemy", "Narayana": as its transactions say who has made them. One that has none any more goes by its node's name.
Text program_name(const View& view, const Cause& cause);
// A subscription resolves its prepared transactions after its publisher does, and fails permanently if another session resolves them.
bool settles_itself(NodeId program);
// A server ended it against the decision, and an operator has since confirmed that the data is repaired.
bool put_right(const Transaction& tx);

}  // namespace indoubt::view
