// SPDX-License-Identifier: GPL-3.0-or-later
// Operator actions on nodes and injected faults. They block until the host has logged and applied the action.
#pragma once
#include <optional>
#include <string>

#include "service/host/act_parts.h"

namespace indoubt::operators {

Result<> apply_configuration(Host& host, const Requester& by, const std::string& cluster_file);
// A restart does not end an incarnation that is later than `seen`.
Result<NodeFacts> control_node(Host& host, const Requester& by, const std::string& name, NodeAction action,
                               std::optional<base::Incarnation> seen);
Result<FaultFacts> add_fault(Host& host, const Requester& by, const std::string& rule);
// Removes one fault, or all of them if `id` is unset, and returns how many it removed.
Result<std::size_t> clear_faults(Host& host, const Requester& by, std::optional<std::uint64_t> id);

}  // namespace indoubt::operators
