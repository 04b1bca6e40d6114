// SPDX-License-Identifier: GPL-3.0-or-later
// The calls for the event feed and its subscriptions. feed.proto describes the fields. The calls block, and are thread-safe.
#pragma once
#include <functional>
#include <stop_token>
#include <string>
#include <vector>

#include "client/api/rule_calls.h"
#include "messaging/outbox/event.h"
#include "messaging/outbox/subscription.h"

namespace indoubt::client {

struct FeedRequest {
    std::string subscription = {};
    std::string position = {};
    std::vector<std::string> types = {};
    bool follow = false;
    std::size_t limit = 0;
};

// Returned by OperatorClient::feed(). The base class is a source without a feed, and rejects every call.
class FeedCalls {
  public:
    using Take = outbox::TakeBatch;
    virtual ~FeedCalls() = default;
    // `take` runs on the caller's thread, and may call acknowledge(). Its error ends the call and is returned. A broken stream is not
    // resumed. `stop` ends the call with UNAVAILABLE.
    virtual Result<> read(const FeedRequest& request, const Take& take, const std::stop_token& stop);
    virtual Result<> acknowledge(const outbox::Acknowledgement& acknowledgement);
    virtual Result<std::vector<outbox::Subscription>> subscriptions();
    virtual Result<outbox::Subscription> change(const outbox::SubscriptionChange& change, const By& by);
};

}  // namespace indoubt::client
