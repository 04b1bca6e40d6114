// SPDX-License-Identifier: GPL-3.0-or-later
// Cancels, releases or rejects a payment that has not started. Each call blocks until the decision is durable.
#pragma once
#include <string>

#include "service/access/users.h"
#include "service/actions/action_pipeline.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

struct DecidedPayment {
    view::ScheduledRow row;  // after the decision
    NodeId node;             // the node that held the payment
};

// Sends the decision without any check. A note without an action kind withdraws the payment, and leaves its key usable.
Result<DecidedPayment> send_decision(Host& host, const view::ScheduledRow& row, const events::OperatorNote& note);

// Fails if an attempt of the payment is or may be booked, although its coordinator may not know that.
Result<> require_unbooked(Host& host, const view::ScheduledRow& row);
// Cancels the loan of the instalment with this key, and writes off its interest.
Result<> cancel_loan(Host& host, const Users& users, const Caller& caller, const Requester& by, const std::string& key);

// `name` is the payment's idempotency key or one of its references. A whole series is cancelled (cancellations.h).
Result<DecidedPayment> withdraw_scheduled(Host& host, const Users& users, ActionPipeline& actions, const Caller& caller,
                                          const Requester& by, const std::string& name);
Result<DecidedPayment> decide_review(Host& host, const Users& users, const Caller& caller, const Requester& by, const std::string& name,
                                     bool release);

}  // namespace indoubt::operators
