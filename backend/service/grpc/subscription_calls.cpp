// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/subscription_calls.h"

#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {
namespace {

void fill_subscription(const outbox::Subscription& subscription, v1::Subscription& message) {
    message.set_name(subscription.name);
    for (const auto& type : subscription.types) message.add_types(type);
    message.set_full(subscription.full);
    message.set_partition_by_payment(subscription.partition_by_payment);
    message.set_webhook(subscription.webhook);
    message.set_parallel(subscription.parallel);
    message.set_content_type(subscription.content_type);
    message.set_application(subscription.application);
    if (const outbox::BlockingEvent& event = subscription.blocking_event; !event.id.empty()) {
        v1::BlockingEvent& blocking = *message.mutable_blocking_event();
        blocking.set_id(event.id);
        blocking.set_subject(event.subject);
        blocking.set_http_status(event.http_status);
        blocking.set_attempts(event.attempts);
    }
    message.set_position(subscription.position);
    message.set_state(static_cast<v1::SubscriptionState>(subscription.state));
    to_fields(subscription.last_error, message.mutable_last_error(), message.mutable_last_error_ids());
    message.set_lag_ns(subscription.lag_ns);
    message.set_records_behind(subscription.records_behind);
    message.set_acknowledged_ns(subscription.acknowledged_ns);
    for (const auto& node : subscription.unread_nodes) message.add_unread_nodes(node);
}

}  // namespace

grpc::Status acknowledge_feed(SubscriptionStore& store, const v1::AckFeedRequest& request) {
    const v1::BlockingEvent& event = request.blocking_event();
    const auto stored = store.acknowledge({request.subscription(),
                                           request.reader(),
                                           request.position(),
                                           request.error(),
                                           {event.id(), event.subject(), event.http_status(), event.attempts()}});
    return stored ? grpc::Status::OK : to_status(stored.error());
}

grpc::Status list_subscriptions(LagMonitor& monitor, v1::ListSubscriptionsReply& reply) {
    const auto list = monitor.measure();
    if (!list) return to_status(list.error());
    for (const auto& subscription : *list) fill_subscription(subscription, *reply.add_subscriptions());
    return grpc::Status::OK;
}

Result<> set_subscription(SubscriptionStore& store, LagMonitor& monitor, const v1::SetSubscriptionRequest& request,
                          v1::SetSubscriptionReply& reply) {
    const auto by = signed_note_of(requester_of(request), {});
    if (!by) return by.error();
    const bool for_application = request.action() == v1::SUBSCRIPTION_ACTION_ADD_FOR_APPLICATION;
    if (for_application == request.application().empty())
        return base::invalid_argument(msg("application: ADD_FOR_APPLICATION requires it, and no other action takes it"));
    const int value = for_application ? v1::SUBSCRIPTION_ACTION_ADD : request.action();
    const auto action = static_cast<outbox::SubscriptionAction>(v1::SubscriptionAction_IsValid(value) ? value : 0);
    if (action == outbox::SubscriptionAction::skip && request.reason().find_first_not_of(" \t\r\n") == std::string::npos)
        return base::invalid_argument(msg("reason: skipping an event requires a reason for the audit log"));
    const auto entry = store.change({action,
                                     request.name(),
                                     {request.types().begin(), request.types().end()},
                                     request.full(),
                                     request.position(),
                                     request.from_ns(),
                                     request.partition_by_payment(),
                                     {request.webhook_url(), request.webhook_secret(), request.parallel(), request.content_type()},
                                     request.application(),
                                     request.event_id()},
                                    *by);
    if (!entry) return entry.error();
    fill_subscription(monitor.measure(*entry), *reply.mutable_subscription());
    return base::Ok{};
}

}  // namespace indoubt::operators
