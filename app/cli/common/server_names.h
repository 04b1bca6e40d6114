// SPDX-License-Identifier: GPL-3.0-or-later
// The API presents a database server with a long name under a short node name (view::server_node). The command line shows the full name,
// and accepts both. The service is asked only if a name may be such a handle.
#pragma once
#include <string>

#include "client/api/replies.h"

namespace indoubt::cli {

void look_up_server_names_at(client::OperatorClient* client);  // it must outlive every later call
std::string full_name(base::NodeId node);
inline bool is_named(base::NodeId node, const std::string& name) { return node.name() == name || full_name(node) == name; }
base::Result<base::NodeId> node_by_name(const std::string& name);  // INVALID_ARGUMENT: neither a node name nor a server's

}  // namespace indoubt::cli
