// SPDX-License-Identifier: GPL-3.0-or-later
// On a gateway, a missing record proves something only if its node has been heard since the question was asked. These calls may wait
// for several seconds, so they run on workers.
#pragma once
#include <functional>

#include "service/host/host.h"
#include "view/fold/view.h"
#include "view/queries/provisional.h"

namespace indoubt::operators {

// Brings the hub's view up to date. On a gateway, it waits until every node has been heard or is marked unreachable, and fails if that
// takes too long. In a single process it never fails.
Result<> await_barrier(Host& host);

// Fails unless the view is up to date for all concerned nodes. It does nothing in a single process.
Result<> require_reachable(Host& host, const std::function<bool(const view::NodeRow&)>& concerned);
Result<> require_reachable(Host& host, NodeId node);
base::Error unreachable_error(const view::NodeRow& node);  // the error of these two

// Unlike await_barrier(), it also fails in a single process if the hub is behind.
Result<view::View> current_view(Host& host);
// A current view from whose balances an amount may be computed. It waits briefly for the open payments that `concerned` selects, and then
// fails with UNAVAILABLE. If one of them is pending, it fails at once with open_case_error().
Result<view::View> view_for_decision(Host& host, const view::PaymentTest& concerned);
base::Error open_case_error(const view::Transaction& forced);  // FORCED_OUTCOME_PENDING

}  // namespace indoubt::operators
