// SPDX-License-Identifier: GPL-3.0-or-later
// The audit log: operator actions from the read model, each with its result and the current state of its payment. On a worker.
#pragma once
#include <functional>
#include <optional>
#include <string>

#include "service/history/payment_history.h"
#include "storage/read_model/actions.h"
#include "view/fold/given_order.h"

namespace indoubt::operators {

struct AuditQuery {
    read_model::ActionRange range = {};
    std::string filter = {};  // view/filter/order_filter.h
};

// Visits the matching actions, newest first. `reading` should come from PaymentHistory::Needs::actions, and says how far they are complete.
// `pause` is asked before each action but the first. If it returns true, the result is the `range.before` with which to continue.
base::Result<std::optional<events::Position>> read_audit(Host& host, HistoryReading& reading, const AuditQuery& query,
                                                         const std::function<void(view::GivenOrder)>& visit,
                                                         const std::function<bool()>& pause = {});

}  // namespace indoubt::operators
