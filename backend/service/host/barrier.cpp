// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/barrier.h"

#include "view/fold/causes/reachability.h"

namespace indoubt::operators {

Result<> await_barrier(Host& host) {
    constexpr int retries = 9;  // Each takes at least half a second, and a silent host is marked after three seconds.
    if (host.hub().catch_up() || host.hosts().empty()) return base::Ok{};
    for (int retry = 0; retry < retries; ++retry)
        if (host.hub().catch_up()) return base::Ok{};
    return base::unavailable(msg("the gateway has not received the latest events of all hosts; try again"));
}

base::Error unreachable_error(const view::NodeRow& node) {
    return base::unavailable(
        msg("%1, and this request depends on its latest records; try again when it is reachable", view::unreachable_text(node)));
}

Result<> require_reachable(Host& host, const std::function<bool(const view::NodeRow&)>& concerned) {
    if (host.hosts().empty()) return base::Ok{};
    if (auto current = await_barrier(host); !current) return current;
    return host.hub().with_view([&](const view::View& view) -> Result<> {
        for (const view::NodeRow& row : view.nodes())
            if (row.state == view::NodeState::unreachable && concerned(row)) return unreachable_error(row);
        return base::Ok{};
    });
}

Result<> require_reachable(Host& host, NodeId node) {
    return require_reachable(host, [node](const view::NodeRow& row) { return row.node == node; });
}

}  // namespace indoubt::operators
