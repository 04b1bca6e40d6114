// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/feed/host_logs.h"

#include <algorithm>

#include "view/fold/causes/reachability.h"

namespace indoubt::operators {

std::vector<NodeId> HostLogs::nodes() {
    std::vector<NodeId> nodes;
    for (const NodeFacts& log : m_host.logs()) nodes.push_back(log.node);
    return nodes;
}

Result<std::uint64_t> HostLogs::durable_lsn(NodeId node) {
    const auto none = m_host.stored_records(node, 1, 0);
    if (!none) return none.error();
    return none->last_lsn;
}

Result<outbox::Records> HostLogs::read(NodeId node, std::uint64_t from_lsn, std::size_t count) {
    auto records = m_host.stored_records(node, from_lsn, count);
    if (!records) return records.error();
    return std::move(records->events);
}

std::vector<std::string> HostLogs::unread_nodes(const outbox::Reader& reader) {
    const auto failed = reader.failed_nodes();
    const bool mirrored = !m_host.hosts().empty();
    std::vector<std::string> names;
    for (const NodeId node : nodes()) {
        const auto unreachable = [node](const view::View& view) { return view::is_unreachable(view, node); };
        if (std::ranges::count(failed, node) != 0 || (mirrored && m_host.hub().with_view(unreachable))) names.push_back(node.name());
    }
    return names;
}

}  // namespace indoubt::operators
