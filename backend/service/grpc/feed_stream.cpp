// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/feed_stream.h"

#include "service/feed/feed_batches.h"
#include "service/grpc/paced_stream.h"

namespace indoubt::operators {
namespace {

using FeedStream = PacedStream<v1::ReadFeedReply>;

template <class Request>
Result<FeedLease> lease_at_position(Host& host, const Request& request) {
    const auto types = outbox::parse_types({request.types().begin(), request.types().end()});
    if (!types) return types.error();
    const auto position = resolve_feed_position(host, request.position());
    if (!position) return position.error();
    return FeedLease{*position, *types};
}

Result<FeedLease> lease_for(Host& host, const v1::ReadFeedRequest& request, const OpenSubscription& open_subscription) {
    if (request.subscription().empty()) return lease_at_position(host, request);
    if (request.position().empty() && request.types().empty()) return open_subscription(request.subscription());
    return base::invalid_argument(msg("a subscription has its own position and types, so the request must not name any"));
}

template <class Reply>
void fill_batch(const outbox::Batch& batch, Reply& reply) {
    for (const outbox::Event& event : batch.events) {
        v1::FeedEvent& message = *reply.add_events();
        message.set_id(event.id);
        message.set_type(event.type);
        message.set_partition_key(event.partition_key);
        message.set_json(event.json);
        message.set_time_ns(event.time_ns);
        message.set_subject(event.subject);
        message.set_chain(event.chain);
    }
    reply.set_position(batch.position);
    reply.set_caught_up(batch.caught_up);
    for (const std::string& node : batch.unread_nodes) reply.add_unread_nodes(node);
}

Result<> send_batch(const FeedStream::Send& send, const outbox::Batch& batch) {
    v1::ReadFeedReply reply;
    fill_batch(batch, reply);
    reply.set_reader(batch.reader);
    return send(reply) ? Result<>(base::Ok{}) : base::unavailable(msg("the request was cancelled"));
}

base::Error too_many_readers(int limit) {
    return {base::ErrorCode::resource_exhausted, msg("the feed already has %1 readers, which is the limit", limit)};
}

}  // namespace

grpc::ServerWriteReactor<v1::ReadFeedReply>* FeedStreams::open(grpc::CallbackServerContext& context, const v1::ReadFeedRequest& request,
                                                               OpenSubscription open_subscription) {
    auto produce = [this, &context, &request, open = std::move(open_subscription)](const FeedStream::Send& send) {
        std::atomic<int>& streams = request.subscription().empty() ? m_unsubscribed : m_subscribed;
        Result<> done = too_many_readers(streams_max);
        if (++streams <= streams_max) {
            const auto lease = lease_for(m_host, request, open);
            const FeedReading reading{request.follow(), request.limit(), [&] { return context.IsCancelled(); }};
            done = lease ? read_feed(m_host, *lease, reading, std::bind_front(send_batch, std::cref(send))) : lease.error();
        }
        --streams;
        return done;
    };
    return new FeedStream(m_worker, context, std::move(produce));
}

Result<> FeedPages::list(const v1::ListEventsRequest& request, v1::ListEventsReply& reply, const std::function<bool()>& cancelled,
                         const std::string& application_prefix) {
    constexpr std::uint32_t wait_ms_max = 30'000;
    if (request.wait_ms() > wait_ms_max) return base::invalid_argument(msg("wait_ms: at most %1", wait_ms_max));
    auto lease = lease_at_position(m_host, request);
    if (!lease) return lease.error();
    if (!application_prefix.empty())
        if (auto allowed = outbox::check_application_types(lease->types); !allowed) return allowed;
    lease->application_prefix = application_prefix;
    const auto page = ++m_calls > calls_max ? too_many_readers(calls_max)
                                            : read_feed_page(m_host, *lease, {.limit = request.limit(), .cancelled = cancelled},
                                                             std::chrono::milliseconds(request.wait_ms()));
    --m_calls;
    if (!page) return page.error();
    fill_batch(*page, reply);
    return base::Ok{};
}

}  // namespace indoubt::operators
