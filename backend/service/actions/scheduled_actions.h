// SPDX-License-Identifier: GPL-3.0-or-later
// Withdraws a scheduled payment before its execution date. It blocks until the withdrawal is durable.
#pragma once
#include <string>

#include "service/host/act_parts.h"

namespace indoubt::operators {

struct WithdrawnPayment {
    view::ScheduledRow row;  // after the withdrawal
    NodeId node;             // the node that held the payment
};

// `name` is the payment's idempotency key or one of its references.
Result<WithdrawnPayment> withdraw_scheduled(Host& host, const Requester& by, const std::string& name);

}  // namespace indoubt::operators
