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
    events::AfterRollback after_rollback = {};
};
Result<view::WholeOutcome> resolve_whole(OperatorClient& client, const WholeRequest& request);

struct CancelRequest {
    static constexpr std::string_view method = "CancelPayments";
    using Reply = view::CancelResults;
    std::vector<std::string> payments;  // idempotency keys; at most view::cancelled_at_once_max
    view::CancelExtent extent = {};
    std::string actor = {}, reason = {}, ticket = {}, idempotency_key = {};
};
Result<view::CancelResults> cancel_payments(OperatorClient& client, const CancelRequest& request);

struct ApprovalQuestion {
    static constexpr std::string_view method = "RequestApproval";
    using Reply = view::RequestReply;
    events::SupportRequest request;
    std::string actor = {}, reason = {}, ticket = {}, idempotency_key = {};
};
Result<view::RequestReply> request_approval(OperatorClient& client, const ApprovalQuestion& question);

struct RequestAnswer {
    static constexpr std::string_view method = "AnswerRequest";
    using Reply = view::RequestReply;
    std::string id;
    bool approve = false;
    std::string actor = {}, reason = {}, ticket = {}, idempotency_key = {};
};
Result<view::RequestReply> answer_request(OperatorClient& client, const RequestAnswer& answer);
Result<view::OpenRequests> open_requests(OperatorClient& client);

}  // namespace indoubt::client
