// SPDX-License-Identifier: GPL-3.0-or-later
// XA transactions in the view. Another program's transaction manager began them, and their branches are at database servers. The manager
// is no node: its name only stands in the XID where a payment has its coordinator. Pure functions; any thread.
#pragma once
#include <cstdint>
#include <string_view>

#include "base/text.h"
#include "view/fold/transaction.h"

namespace indoubt::view {

enum class TransactionKind : std::uint8_t { payment, xa };
// The kind follows from the XID alone, so it is also known in old logs and before any record has been read.
TransactionKind kind_of(const Xid& xid);
inline bool is_xa(const Xid& xid) { return kind_of(xid) == TransactionKind::xa; }

inline constexpr NodeId xa_node = NodeId::of("INDOUBT");      // its log holds the decisions of XA transactions
inline constexpr NodeId unknown_manager = NodeId::of("app");  // stands for every transaction manager that is not recognised

// Whether the service presents XA transactions. This is for code that has no transaction at hand.
inline bool has_databases(const events::ClusterShape& shape) { return shape.coordinator == xa_node; }

Text manager_name(NodeId manager);  // "SQLAlchemy" for "sqla"; empty if it is not the name of a transaction manager
// A subscription resolves its prepared transactions after its publisher does, and fails permanently if another session resolves them.
bool settles_itself(NodeId manager);

// The node name under which a server's events appear: its own name if that is a valid and unreserved node name, otherwise a handle such as
// "pg-3fk9q". The title of the node is the server's name. A higher `attempt` gives another handle, for the rare name that is taken.
NodeId server_node(std::string_view name, int attempt = 0);
bool may_be_handle(NodeId node);
// A node as an option or a filter names it: by its node name, or by the full name of its server.
base::Result<NodeId> parse_node_or_server(std::string_view name);

}  // namespace indoubt::view
