// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/payment_calls.h"

#include "service/convert/convert.h"
#include "service/grpc/queries.h"
#include "service/history/story.h"
#include "service/host/barrier.h"
#include "view/export/fields.h"
#include "view/queries/payment_status.h"
#include "wire/by_fields.h"

namespace indoubt::operators {
namespace {

Result<view::PaymentStory> story_of_row(Host& host, const v1::Xid& message, const GivenUp& given_up) {
    const auto row = from_message(message);
    return row ? story_of(host, *row, given_up) : row.error();
}

}  // namespace

grpc::Status get_payment(Host& host, const v1::GetPaymentRequest& request, v1::GetPaymentReply& reply, const GivenUp& given_up) {
    if (request.has_xid() != request.text().empty()) return to_status(base::invalid_argument(msg("specify either xid or text")));
    if (const auto current = await_barrier(host); !current) return to_status(current.error());
    auto story = request.has_xid() ? story_of_row(host, request.xid(), given_up) : story_of(host, request.text(), given_up);
    // The text may be the XID of an attempt that does not lead its payment.
    if (!story && story.error().code != base::ErrorCode::failed_precondition && !request.has_xid()) {
        v1::ResolveReferenceRequest lookup;
        lookup.set_text(request.text());
        if (v1::ResolveReferenceReply found; resolve_reference(host, lookup, found, given_up).ok())
            story = story_of_row(host, found.xid(), given_up);
    }
    if (!story) return to_status(story.error());
    wire::to_generated(*story, reply);
    reply.set_status(static_cast<v1::PaymentStatus>(view::status_of(*story->payment, story->now_hlc)));
    return grpc::Status::OK;
}

template <class Request>
static Result<> act_on_whole(ActionPipeline& pipeline, const Caller& caller, const Request& request, bool commit, bool may_force,
                             v1::ResolvePaymentReply& reply) {
    using Whole = ActionRequest::Whole;
    ActionRequest asked{commit ? Action::force_commit : Action::force_rollback, from_message(request.xid()), requester_of(request)};
    asked.whole = request.preview() ? Whole::preview : may_force ? Whole::may_force : Whole::safe_only;
    asked.closes = std::is_same_v<Request, v1::ClosePaymentRequest>;
    if (!request.informed().empty()) asked.informed.push_back(base::verbatim(request.informed()));
    const auto done = pipeline.run(caller, asked);
    if (!done) return done.error();
    if (done->whole) wire::to_generated(*done->whole, reply);
    return base::Ok{};
}

Result<> resolve_payment(ActionPipeline& pipeline, const Caller& caller, const v1::ResolvePaymentRequest& request,
                         v1::ResolvePaymentReply& reply) {
    return act_on_whole(pipeline, caller, request, request.commit(), request.may_force(), reply);
}

Result<> close_payment(ActionPipeline& pipeline, const Caller& caller, const v1::ClosePaymentRequest& request,
                       v1::ResolvePaymentReply& reply) {
    const bool paid = request.result() == v1::ClosePaymentRequest::RESULT_PAID;
    if (!paid && request.result() != v1::ClosePaymentRequest::RESULT_UNPAID)
        return base::invalid_argument(msg("result: specify paid or unpaid"));
    return act_on_whole(pipeline, caller, request, paid, true, reply);
}

}  // namespace indoubt::operators
