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

Result<view::PaymentStory> story_of(OperatorClient& client, const StoryQuery& query) { return call(client, query); }

Result<view::WholeOutcome> resolve_whole(OperatorClient& client, const WholeRequest& request) {
    constexpr std::uint32_t paid = 1, unpaid = 2;
    return request.closes ? call(client, CloseRequest{request, request.commit ? paid : unpaid}) : call(client, request);
}

}  // namespace indoubt::client
