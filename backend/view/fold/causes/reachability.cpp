// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/reachability.h"

#include "base/time_text.h"
#include "view/fold/history_gaps.h"
#include "view/fold/view.h"

namespace indoubt::view {

events::Event unreachable_event(NodeId node, const std::string& host, std::int64_t since_ns, std::int64_t hlc) {
    return synthetic_event(events::EventKind::note, node, hlc, msg("host unreachable: %1", host), events::NoteTopic::unreachable,
                           static_cast<std::uint64_t>(since_ns));
}

events::Event reachable_event(NodeId node, const std::string& host, std::int64_t hlc) {
    return synthetic_event(events::EventKind::note, node, hlc, msg("host reachable: %1", host), events::NoteTopic::reachable);
}

bool changes_reachability(const events::Event& event) {
    return event.topic() == events::NoteTopic::unreachable || event.topic() == events::NoteTopic::reachable;
}

bool is_unreachable(const View& view, NodeId node) {
    const NodeRow* row = view.node(node);
    return row && row->state == NodeState::unreachable;
}

bool was_unreachable(const NodeRow* row, std::int64_t hlc) {
    return row && hlc >= row->unreachable_hlc && (row->state == NodeState::unreachable || hlc < row->reachable_hlc);
}

std::vector<const NodeRow*> unreachable_for(const View& view, const Transaction& payment) {
    std::vector<const NodeRow*> rows;
    for (const NodeRow& row : view.nodes())
        if (row.state == NodeState::unreachable && (row.coordinator || row.node == payment.xid.coordinator || payment.branch(row.node)))
            rows.push_back(&row);
    return rows;
}

Text unreachable_text(const NodeRow& row) {
    const std::string since = base::utc_text(row.since_hlc, "%Y-%m-%d %H:%M:%S");
    return msg("node %1 on host %2 has been unreachable since %3 UTC", row.node.name(), row.host, since);
}

}  // namespace indoubt::view
