// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/barrier.h"

#include <chrono>

#include "base/reason_code.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/outcomes/result.h"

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

Result<view::View> current_view(Host& host) {
    constexpr int attempts = 10;  // as in await_barrier()
    for (int attempt = 0; attempt < attempts; ++attempt)
        if (host.hub().catch_up()) return host.hub().snapshot();
    return base::unavailable(msg("the cluster is busy and the balances may be out of date; try again"));
}

Result<view::View> view_for_decision(Host& host, const view::PaymentTest& concerned) {
    constexpr std::chrono::milliseconds patience{2000}, pause{20};
    for (const auto until = host.clock().now() + patience;; host.clock().sleep_for(pause)) {
        auto view = current_view(host);
        const auto payment = view ? view::provisional_payment(*view, concerned) : nullptr;
        if (!payment) return view;
        if (view::is_pending(*payment)) return open_case_error(*payment);
        if (host.clock().now() >= until)
            return base::unavailable(msg("payment %1 is still in progress, and the amount depends on it; try again when it has finished",
                                         payment->xid.short_text()));
    }
}

base::Error open_case_error(const view::Transaction& forced) {
    return {.code = base::ErrorCode::failed_precondition,
            .message = msg("an outcome of payment %1 was forced; close that case first", forced.xid.short_text()),
            .reason = base::ReasonCode::forced_outcome_pending,
            .provisional = true};
}

}  // namespace indoubt::operators
