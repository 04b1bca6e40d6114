// SPDX-License-Identifier: GPL-3.0-or-later
// An order for a payment on its way to nodes. Internal to operator.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/operator.pb.h"
#include "service/actions/action_context.h"
#include "service/actions/orders.h"

namespace indoubt::operators {

// Also one that was over before the last start, which only the logs know: it can be noted on, and whoever orders is told how it ended.
Result<view::TransactionPtr> known_payment(const ActionContext& action_context, const Xid& xid);

// Sends every step, and waits for the answers.
grpc::Status carry_out(Host& host, Action action, const events::OperatorNote& note, const view::Transaction& transaction,
                       const OrderPlan& plan, v1::OrderReply& reply);
// What was done, where, and where not.
grpc::Status tell(Host& host, Action action, const std::vector<OrderStep>& done, const std::string& refused,
                  const std::vector<NodeId>& missed, v1::OrderReply& reply);

}  // namespace indoubt::operators
