// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers for subscriptions. They block, so they run on a worker.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/feed.pb.h"
#include "service/feed/lag_monitor.h"

namespace indoubt::operators {

grpc::Status acknowledge_feed(SubscriptionStore& store, const v1::AckFeedRequest& request);
grpc::Status list_subscriptions(LagMonitor& monitor, v1::ListSubscriptionsReply& reply);
Result<> set_subscription(SubscriptionStore& store, LagMonitor& monitor, const v1::SetSubscriptionRequest& request,
                          v1::SetSubscriptionReply& reply);

}  // namespace indoubt::operators
