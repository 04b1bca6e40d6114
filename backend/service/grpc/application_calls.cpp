// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/application_calls.h"

#include <string>
#include <utility>
#include <vector>

#include "events/application_key.h"
#include "indoubt/v1/payment.pb.h"
#include "indoubt/v1/people.pb.h"
#include "payments/types/fill.h"
#include "service/actions/application_actions.h"
#include "service/convert/application_fields.h"
#include "service/grpc/payment_calls.h"
#include "service/grpc/unary_calls.h"
#include "service/history/story.h"
#include "service/payments/application_grant.h"
#include "view/queries/payment_status.h"

namespace indoubt::operators {
namespace {

// The other party's number stays hidden, because the application may know only an alias of it.
bool is_own_party(Host& host, const rpcs::Application& application, const events::Payment& payment, const events::Party& party) {
    const auto account = types::account_in(payment, party);
    return account && host.hub().with_view([&](const view::View& view) {
        return is_granted(view, application, {account->node, events::LegKind::check, party.account, {}, account->bank});
    });
}

void fill_own_payment(Host& host, const rpcs::Application& application, const view::Transaction& row, std::int64_t now_hlc,
                      v1::Transaction& out) {
    const events::Payment& stored = *row.payment;
    to_message(row, out);
    to_fields(refusal_for_application(row.refusal), out.mutable_reason(), out.mutable_reason_ids());
    out.mutable_whole()->set_status(static_cast<v1::PaymentStatus>(view::status_of(row, now_hlc)));
    v1::Payment& payment = *out.mutable_payment();
    payment.set_idempotency_key(std::string(events::key_for_application(application.name, stored.idempotency_key)));
    payment.set_follows(std::string(events::key_for_application(application.name, stored.follows)));
    if (!is_own_party(host, application, stored, stored.debtor)) payment.clear_debtor();
    if (!is_own_party(host, application, stored, stored.creditor)) payment.clear_creditor();
    if (payment.idempotency_key().find('/') == std::string::npos) return;
    // The application cannot have submitted such a key, so these are an operator's.
    payment.clear_refs();
    payment.clear_metadata();
    payment.clear_traceparent();
}

Result<> get_own_payment(Host& host, const Call& call, const v1::GetPaymentRequest& request, v1::GetPaymentReply& reply) {
    const rpcs::Application& application = *call.caller.application;
    if (request.idempotency_key().empty()) return base::invalid_argument({});
    const auto story = payment_of_key(host, events::application_prefix(application.name) + request.idempotency_key(),
                                      request.status_only() ? KeyExtent::payment : KeyExtent::follow_ups, call.arrived, call.cancelled);
    if (!story) return story.error();
    fill_own_payment(host, application, *story->payment, story->now_hlc, *reply.mutable_payment());
    for (const view::Transaction& follow_up : story->follow_ups)
        if (!events::key_for_application(application.name, follow_up.payment->idempotency_key).empty())
            fill_own_payment(host, application, follow_up, story->now_hlc, *reply.add_follow_ups());
    reply.set_has_every_payment(story->has_every_payment);
    reply.set_id(story->payment->xid.text());
    reply.set_status(reply.payment().whole().status());
    if (request.status_only()) keep_status_only(reply);
    return base::Ok{};
}

Result<> list_own_accounts(Host& host, const rpcs::Application& application, v1::ListAccountsReply& reply) {
    if (auto current = await_barrier(host); !current) return current;
    std::vector<NodeId> banks;
    banks.reserve(application.accounts.size());
    for (const rpcs::ApplicationAccount& account : application.accounts) banks.push_back(account.node);
    cover(host, banks, *reply.mutable_coverage());  // first, because a bank may become reachable in the meantime
    const view::View view = host.hub().snapshot();
    for (const rpcs::ApplicationAccount& account : application.accounts)
        if (const auto row = view.account(account.node, account.account)) to_message(*row, *reply.add_accounts());
    reply.set_matched(static_cast<std::uint64_t>(reply.accounts_size()));
    return base::Ok{};
}

Result<> answer_application_change(Components& c, const v1::ChangeApplicationRequest& request, v1::ChangeApplicationReply& reply) {
    auto application = from_message(request.application());
    if (!application) return application.error();
    using Kind = rpcs::ApplicationChange::Change;
    const Kind change = v1::ChangeApplicationRequest::Change_IsValid(request.change()) ? static_cast<Kind>(request.change()) : Kind::none;
    const auto changed =
        change_application(c.host, c.users, requester_of(request), {change, std::move(application).value(), request.adopt()});
    if (!changed) return changed.error();
    reply.set_token(changed->token);
    to_message(changed->application, *reply.mutable_application());
    // The caller's next request may go to another gateway.
    if (c.gateway) c.host.clock().sleep_for(c.gateway->settings_delay);
    return base::Ok{};
}

}  // namespace

void add_application_routes(UnaryCalls& calls, Components& components) {
    Components& c = components;
    calls.add<v1::ListApplicationsRequest, v1::ListApplicationsReply>(c.queries, [&c](const auto&, auto& reply, const Call&) {
        for (const ApplicationPtr& application : c.users.applications()) to_message(*application, *reply.add_applications());
        return grpc::Status::OK;
    });
    calls.add_change<v1::ChangeApplicationRequest, v1::ChangeApplicationReply>(
        c.orders, [&c](const auto& request, auto& reply, const Call&) { return answer_application_change(c, request, reply); });

    calls.add_for_applications<v1::GetPaymentRequest, v1::GetPaymentReply>(
        [&c](const auto& request, auto& reply, const Call& call) { return get_own_payment(c.host, call, request, reply); });
    calls.add_for_applications<v1::ListAccountsRequest, v1::ListAccountsReply>(
        [&c](const auto&, auto& reply, const Call& call) { return list_own_accounts(c.host, *call.caller.application, reply); });
    calls.add_for_applications<v1::ListEventsRequest, v1::ListEventsReply>(
        [&c](const auto& request, auto& reply, const Call& call) -> Result<> {
            auto listed = c.feed_pages.list(request, reply, call.cancelled, events::application_prefix(call.caller.application->name));
            const Text revoked = c.users.why_gone(call.caller);
            return revoked.empty() ? listed : base::Error{base::ErrorCode::unauthenticated, revoked};
        });
}

}  // namespace indoubt::operators
