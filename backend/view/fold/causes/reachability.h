// SPDX-License-Identifier: GPL-3.0-or-later
// A gateway may lose contact with a host. The nodes there are then unreachable: they may be running, so a record that the view lacks
// proves nothing. Their events arrive late, between the two events below.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

// `hlc` must precede every event of another node that a missed event may have caused.
events::Event unreachable_event(NodeId node, const std::string& host, std::int64_t since_ns, std::int64_t hlc);
events::Event reachable_event(NodeId node, const std::string& host, std::int64_t hlc);
bool changes_reachability(const events::Event& event);

bool is_unreachable(const View& view, NodeId node);
// The node was unreachable at that time, so its events of that time arrive late. Only its latest outage is known.
bool was_unreachable(const NodeRow* row, std::int64_t hlc);
// The unreachable nodes that may have records of the payment: its branches and the managers. The rows belong to the view.
std::vector<const NodeRow*> unreachable_for(const View& view, const Transaction& payment);
Text unreachable_text(const NodeRow& row);  // "node B on host h2 has been unreachable since 2026-11-20 08:15:30 UTC"

}  // namespace indoubt::view
