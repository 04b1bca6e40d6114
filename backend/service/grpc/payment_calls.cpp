// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/payment_calls.h"

#include "service/actions/cancellations.h"
#include "service/actions/support_requests.h"
#include "service/convert/convert.h"
#include "service/grpc/components.h"
#include "service/grpc/queries.h"
#include "service/grpc/unary_calls.h"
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

Result<view::PaymentStory> story_of_id(Host& host, const std::string& id, const GivenUp& given_up) {
    const auto row = Xid::parse(id);
    return row ? story_of(host, *row, given_up) : in_field("id", row.error());
}

Result<view::PaymentStory> story_of_text(Host& host, const std::string& text, const GivenUp& given_up) {
    if (const auto row = Xid::parse(text); row && view::is_request(*row)) return story_of(host, *row, given_up);
    auto story = story_of(host, text, given_up);
    if (story || story.error().code == base::ErrorCode::failed_precondition) return story;
    // The text may be the XID of an attempt that does not lead its payment.
    v1::ResolveReferenceRequest lookup;
    lookup.set_text(text);
    v1::ResolveReferenceReply found;
    return resolve_reference(host, lookup, found, given_up).ok() ? story_of_row(host, found.xid(), given_up) : story;
}

bool is_key_or_id(const view::PaymentStory& story, const std::string& text) {
    return std::ranges::any_of(story.rows, [&](const view::Transaction& row) {
        return row.xid.text() == text || (row.payment && row.payment->idempotency_key == text);
    });
}

}  // namespace

void keep_status_only(v1::GetPaymentReply& reply) {
    v1::GetPaymentReply whole = std::exchange(reply, {});
    reply.set_id(whole.id());
    reply.set_status(whole.status());
    reply.set_has_every_payment(whole.has_every_payment());
    reply.set_matched_loosely(whole.matched_loosely());
    v1::Payment &terms = *whole.mutable_payment()->mutable_payment(), &kept = *reply.mutable_payment()->mutable_payment();
    kept.set_idempotency_key(terms.idempotency_key());
    kept.set_follows(terms.follows());
    kept.set_allocated_debtor(terms.release_debtor());
    kept.set_allocated_creditor(terms.release_creditor());
    kept.set_allocated_amount(terms.release_amount());
}

grpc::Status get_payment(Host& host, const Call& call, const v1::GetPaymentRequest& request, v1::GetPaymentReply& reply) {
    const bool by_key = !request.idempotency_key().empty(), by_id = !request.id().empty(), by_text = !request.text().empty();
    if (std::ranges::count(std::array{by_key, by_id, by_text, request.has_xid()}, true) != 1)
        return to_status(base::invalid_argument(msg("specify exactly one of idempotency_key, id, xid and text")));
    const auto story = [&]() -> Result<view::PaymentStory> {
        const std::string &key = request.idempotency_key(), &user = call.caller.person.name;
        if (by_key && request.status_only()) return payment_of_key(host, key, KeyExtent::payment, call.arrived, call.cancelled, user);
        if (const auto current = await_barrier(host); !current) return current.error();
        return by_key    ? story_of_key(host, key, call.cancelled, user)
               : by_id   ? story_of_id(host, request.id(), call.cancelled)
               : by_text ? story_of_text(host, request.text(), call.cancelled)
                         : story_of_row(host, request.xid(), call.cancelled);
    }();
    if (!story) return to_status(story.error());
    wire::to_generated(*story, reply);
    reply.set_id(story->payment->xid.text());
    reply.set_matched_loosely(by_text && !is_key_or_id(*story, request.text()));
    reply.set_status(static_cast<v1::PaymentStatus>(view::status_of(*story->payment, story->now_hlc)));
    if (request.status_only()) keep_status_only(reply);
    return grpc::Status::OK;
}

template <class Request>
static Result<> act_on_whole(ActionPipeline& pipeline, const Caller& caller, const Request& request, bool commit, bool may_force,
                             v1::ResolvePaymentReply& reply) {
    using Whole = ActionRequest::Whole;
    ActionRequest asked{commit ? Action::force_commit : Action::force_rollback, from_message(request.xid()), requester_of(request)};
    asked.whole = request.preview() ? Whole::preview : may_force ? Whole::may_force : Whole::safe_only;
    asked.closes = std::is_same_v<Request, v1::ClosePaymentRequest>;
    asked.batch_key = request.batch_key();
    if constexpr (requires { request.after_rollback(); }) asked.after_rollback = from_message(request.after_rollback());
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

template <class Answer, class Reply>
static Result<> reply_with(const Result<Answer>& answer, Reply& reply) {
    if (!answer) return answer.error();
    wire::to_generated(*answer, reply);
    return base::Ok{};
}

Result<> cancel_payments(Components& c, const Caller& caller, const v1::CancelPaymentsRequest& request, v1::CancelPaymentsReply& reply) {
    if (!v1::CancelPaymentsRequest::Extent_IsValid(request.extent()))
        return base::invalid_argument(msg("extent: it must be a known value"));
    const CancelOrder order{
        {request.payments().begin(), request.payments().end()}, static_cast<view::CancelExtent>(request.extent()), requester_of(request)};
    return reply_with(cancel_payments(c.host, c.users, c.actions, caller, order), reply);
}

Result<> request_approval(Components& c, const Caller& caller, const v1::RequestApprovalRequest& request, v1::RequestReply& reply) {
    const v1::SupportRequest& given = request.request();
    const auto currency = given.has_amount() ? base::Currency::parse(given.amount().currency()) : base::Currency();
    if (!currency) return in_field("request.amount.currency", currency.error());
    const events::SupportRequest asked{
        {}, given.payment(), given.series(), given.type(), {given.amount().minor(), *currency}, given.reason_code()};
    return reply_with(SupportRequests(c.host, c.users, c.actions, *c.admission).request(caller, requester_of(request), asked), reply);
}

Result<> answer_request(Components& c, const Caller& caller, const v1::AnswerRequestRequest& request, v1::RequestReply& reply) {
    SupportRequests requests(c.host, c.users, c.actions, *c.admission);
    return reply_with(requests.answer(caller, requester_of(request), request.id(), request.approve()), reply);
}

Result<> list_requests(Host& host, v1::ListRequestsReply& reply) { return reply_with(list_support_requests(host), reply); }

}  // namespace indoubt::operators
