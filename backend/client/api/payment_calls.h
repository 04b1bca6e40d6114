// SPDX-License-Identifier: GPL-3.0-or-later
// The calls about a payment as a whole (payment.proto). They block.
#pragma once
#include <string>
#include <string_view>

#include "client/api/replies.h"
#include "view/queries/payment_story.h"

namespace indoubt::client {

struct StoryQuery {
    static constexpr std::string_view method = "GetPayment";
    using Reply = view::PaymentStory;
    Xid xid = {};
    std::string text = {}, exact_key = {};  // call() would fill in a member named idempotency_key.
};
Result<view::PaymentStory> story_of(OperatorClient& client, const StoryQuery& query);

struct WholeRequest {
    static constexpr std::string_view method = "ResolvePayment";
    using Reply = view::WholeOutcome;
    Xid xid;
    bool commit = false, preview = false, may_force = false;
    std::string actor = {}, reason = {}, ticket = {}, idempotency_key = {}, informed = {};
    bool closes = false;  // ClosePayment instead: `commit` means paid
    std::string batch_key = {};
};
Result<view::WholeOutcome> resolve_whole(OperatorClient& client, const WholeRequest& request);

}  // namespace indoubt::client
