// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/payment_calls.h"

#include "client/api/call.h"
#include "view/export/fields.h"

namespace indoubt::client {

template <class V>
constexpr void visit_fields(V& v, base::In<V, StoryQuery>& x) {
    v.part(1, "xid", x.xid);
    v.text(2, "text", x.text);
    v.text(3, "idempotency_key", x.exact_key);
}

template <class V>
constexpr void visit_fields(V& v, base::In<V, WholeRequest>& x) {
    v.part(1, "xid", x.xid);
    v.flag(2, "commit", x.commit);
    v.flag(3, "preview", x.preview);
    v.flag(4, "may_force", x.may_force);
    v.text(5, "actor", x.actor);
    v.text(6, "reason", x.reason);
    v.text(7, "ticket", x.ticket);
    v.text(8, "idempotency_key", x.idempotency_key);
    v.text(9, "informed", x.informed);
    v.text(10, "batch_key", x.batch_key);
    v.word(11, "after_rollback", x.after_rollback, view::any_value);
}

struct CloseRequest : WholeRequest {
    static constexpr std::string_view method = "ClosePayment";
    std::uint32_t result = 0;
};

template <class V>
constexpr void visit_fields(V& v, base::In<V, CloseRequest>& x) {
    v.part(1, "xid", x.xid);
    v.number(2, "result", x.result);
    v.flag(3, "preview", x.preview);
    v.text(5, "actor", x.actor);
    v.text(6, "reason", x.reason);
    v.text(7, "ticket", x.ticket);
    v.text(8, "idempotency_key", x.idempotency_key);
    v.text(9, "informed", x.informed);
    v.text(10, "batch_key", x.batch_key);
}

template <class V, class Change>
constexpr void visit_requester(V& v, Change& x) {
    v.text(5, "actor", x.actor);
    v.text(6, "reason", x.reason);
    v.text(7, "ticket", x.ticket);
    v.text(8, "idempotency_key", x.idempotency_key);
}

template <class V>
constexpr void visit_fields(V& v, base::In<V, CancelRequest>& x) {
    v.texts(1, "payments", x.payments);
    v.word(2, "extent", x.extent, view::any_value);
    visit_requester(v, x);
}

template <class V>
constexpr void visit_fields(V& v, base::In<V, ApprovalQuestion>& x) {
    v.part(1, "request", x.request);
    visit_requester(v, x);
}

template <class V>
constexpr void visit_fields(V& v, base::In<V, RequestAnswer>& x) {
    v.text(1, "id", x.id);
    v.flag(2, "approve", x.approve);
    visit_requester(v, x);
}

struct RequestsQuery {
    static constexpr std::string_view method = "ListRequests";
    using Reply = view::OpenRequests;
};

template <class V>
constexpr void visit_fields(V& /*v*/, base::In<V, RequestsQuery>& /*x*/) {}

Result<view::CancelResults> cancel_payments(OperatorClient& client, const CancelRequest& request) {
    return call(client, request, std::chrono::minutes(1));
}

Result<view::RequestReply> request_approval(OperatorClient& client, const ApprovalQuestion& question) { return call(client, question); }

Result<view::RequestReply> answer_request(OperatorClient& client, const RequestAnswer& answer) {
    return call(client, answer, std::chrono::minutes(1));
}

Result<view::OpenRequests> open_requests(OperatorClient& client) { return call(client, RequestsQuery()); }

Result<view::PaymentStory> story_of(OperatorClient& client, const StoryQuery& query) { return call(client, query); }

Result<view::WholeOutcome> resolve_whole(OperatorClient& client, const WholeRequest& request) {
    constexpr std::uint32_t paid = 1, unpaid = 2;
    return request.closes ? call(client, CloseRequest{request, request.commit ? paid : unpaid}) : call(client, request);
}

}  // namespace indoubt::client
