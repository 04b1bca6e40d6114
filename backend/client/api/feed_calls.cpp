// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/feed_calls.h"

#include <chrono>
#include <utility>

#include "client/api/channel.h"
#include "client/api/sources.h"

namespace indoubt::client {
namespace {

constexpr std::chrono::seconds feed_call_timeout{20};
constexpr std::chrono::years feed_stream_timeout{2};

base::Error no_feed() { return {base::ErrorCode::unimplemented, msg("the event feed requires a connection to one running cluster")}; }

outbox::Subscription subscription_from(const v1::Subscription& message) {
    const int state = v1::SubscriptionState_IsValid(message.state()) ? message.state() : 0;
    const v1::BlockingEvent& event = message.blocking_event();
    return {.name = message.name(),
            .types = {message.types().begin(), message.types().end()},
            .full = message.full(),
            .position = message.position(),
            .state = static_cast<outbox::SubscriptionState>(state),
            .last_error = Text::decoded(message.last_error(), message.last_error_ids()),
            .lag_ns = message.lag_ns(),
            .records_behind = message.records_behind(),
            .acknowledged_ns = message.acknowledged_ns(),
            .unread_nodes = {message.unread_nodes().begin(), message.unread_nodes().end()},
            .partition_by_payment = message.partition_by_payment(),
            .webhook = message.webhook(),
            .application = message.application(),
            .parallel = message.parallel(),
            .content_type = message.content_type(),
            .blocking_event = {event.id(), event.subject(), event.http_status(), event.attempts()}};
}

outbox::Batch feed_batch_from(const v1::ReadFeedReply& reply) {
    outbox::Batch batch{
        {}, reply.position(), reply.caught_up(), {reply.unread_nodes().begin(), reply.unread_nodes().end()}, reply.reader()};
    for (const auto& event : reply.events())
        batch.events.push_back(
            {event.id(), event.type(), event.partition_key(), event.json(), event.time_ns(), event.subject(), event.chain()});
    return batch;
}

class GrpcFeed final : public FeedCalls {
  public:
    explicit GrpcFeed(std::shared_ptr<Target> target) : m_target(std::move(target)) {}

    Result<> read(const FeedRequest& request, const Take& take, const std::stop_token& stop) override {
        v1::ReadFeedRequest message;
        message.set_subscription(request.subscription);
        message.set_position(request.position);
        for (const auto& type : request.types) message.add_types(type);
        message.set_follow(request.follow);
        message.set_limit(static_cast<std::uint32_t>(request.limit));
        const auto take_reply = [&take](const v1::ReadFeedReply& reply) { return take(feed_batch_from(reply)); };
        return m_target->read(&Stub::ReadFeed, message, feed_stream_timeout, take_reply, stop);
    }
    Result<> acknowledge(const outbox::Acknowledgement& acknowledgement) override {
        v1::AckFeedRequest request;
        request.set_subscription(acknowledgement.subscription);
        request.set_reader(acknowledgement.reader);
        request.set_position(acknowledgement.position);
        request.set_error(acknowledgement.error);
        if (const outbox::BlockingEvent& event = acknowledgement.blocking_event; !event.id.empty()) {
            v1::BlockingEvent& blocking = *request.mutable_blocking_event();
            blocking.set_id(event.id);
            blocking.set_subject(event.subject);
            blocking.set_http_status(event.http_status);
            blocking.set_attempts(event.attempts);
        }
        const auto reply = m_target->ask(&Stub::AckFeed, request, feed_call_timeout);
        return reply ? Result<>(base::Ok{}) : reply.error();
    }
    Result<std::vector<outbox::Subscription>> subscriptions() override {
        const auto reply = m_target->ask(&Stub::ListSubscriptions, v1::ListSubscriptionsRequest(), feed_call_timeout);
        if (!reply) return reply.error();
        std::vector<outbox::Subscription> all;
        for (const auto& subscription : reply->subscriptions()) all.push_back(subscription_from(subscription));
        return all;
    }
    Result<outbox::Subscription> change(const outbox::SubscriptionChange& change, const By& by) override {
        v1::SetSubscriptionRequest request;
        const bool for_application = change.action == outbox::SubscriptionAction::add && !change.application.empty();
        request.set_action(for_application ? v1::SUBSCRIPTION_ACTION_ADD_FOR_APPLICATION
                                           : static_cast<v1::SubscriptionAction>(change.action));
        request.set_application(change.application);
        request.set_event_id(change.event_id);
        request.set_name(change.name);
        for (const auto& type : change.types) request.add_types(type);
        request.set_full(change.full);
        request.set_partition_by_payment(change.partition_by_payment);
        request.set_position(change.position);
        request.set_from_ns(change.from_ns);
        request.set_webhook_url(change.webhook.url);
        request.set_webhook_secret(change.webhook.secret);
        request.set_parallel(change.webhook.parallel);
        request.set_content_type(change.webhook.content_type);
        request.set_actor(by.actor);
        request.set_reason(by.reason);
        request.set_idempotency_key(key_or_fresh(by.idempotency_key, "subscription-"));
        const auto reply = m_target->ask(&Stub::SetSubscription, request, feed_call_timeout);
        if (!reply) return reply.error();
        return subscription_from(reply->subscription());
    }

  private:
    const std::shared_ptr<Target> m_target;
};

}  // namespace

Result<> FeedCalls::read(const FeedRequest&, const Take&, const std::stop_token&) { return no_feed(); }
Result<> FeedCalls::acknowledge(const outbox::Acknowledgement&) { return no_feed(); }
Result<std::vector<outbox::Subscription>> FeedCalls::subscriptions() { return no_feed(); }
Result<outbox::Subscription> FeedCalls::change(const outbox::SubscriptionChange&, const By&) { return no_feed(); }

std::unique_ptr<FeedCalls> make_feed_calls(std::shared_ptr<Target> target) { return std::make_unique<GrpcFeed>(std::move(target)); }

FeedCalls& OperatorClient::feed() {
    static FeedCalls none;
    return none;
}

}  // namespace indoubt::client
