// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/feed_stream.h"

#include <chrono>
#include <thread>

#include "messaging/outbox/cloud_event.h"
#include "service/feed/host_logs.h"
#include "service/grpc/paced_stream.h"

namespace indoubt::operators {
namespace {

using FeedStream = PacedStream<v1::ReadFeedReply>;

constexpr std::size_t feed_reply_bytes = 1 << 20;  // The events of one more record keep a reply below gRPC's limit of 4 MiB.
constexpr int feed_reply_records_max = 20'000;
constexpr std::chrono::milliseconds feed_poll_interval{25};
constexpr std::chrono::milliseconds feed_batch_interval{100};  // Each batch costs a publisher a confirmation and a forced write.
constexpr std::chrono::seconds feed_idle_interval{1};

Result<FeedLease> lease_for(Host& host, const v1::ReadFeedRequest& request, const OpenSubscription& open_subscription) {
    if (!request.subscription().empty()) {
        if (request.position().empty() && request.types().empty()) return open_subscription(request.subscription());
        return base::invalid_argument(msg("a subscription has its own position and types, so the request must not name any"));
    }
    const auto types = outbox::parse_types({request.types().begin(), request.types().end()});
    if (!types) return types.error();
    const auto position = resolve_feed_position(host, request.position());
    if (!position) return position.error();
    return FeedLease{*position, *types};
}

// A position cannot point into a record, so the events of one record stay in one reply.
v1::ReadFeedReply next_feed_reply(outbox::Reader& reader, const outbox::Encoding& encoding) {
    v1::ReadFeedReply reply;
    std::size_t bytes = 0, count = 0;
    for (int records = 0; records < feed_reply_records_max && bytes < feed_reply_bytes; ++records) {
        const auto* facts = reader.peek();
        reply.set_caught_up(facts == nullptr);
        if (!facts || (count != 0 && count + facts->size() > outbox::batch_events_max)) break;
        count += facts->size();
        for (const outbox::Fact& fact : *facts) {
            outbox::Event event = outbox::cloud_event(fact, encoding);
            bytes += event.json.size();
            v1::FeedEvent& message = *reply.add_events();
            message.set_id(std::move(event.id));
            message.set_type(std::move(event.type));
            message.set_partition_key(std::move(event.partition_key));
            message.set_json(std::move(event.json));
            message.set_time_ns(event.time_ns);
        }
        reader.advance();
    }
    return reply;
}

Result<> send_feed(Host& host, const FeedLease& lease, bool follow, const grpc::CallbackServerContext& context,
                   const FeedStream::Send& send) {
    const auto encoding = feed_encoding(host, lease.full, lease.partition_by_payment);
    if (!encoding) return encoding.error();
    HostLogs logs(host);
    if (!follow) logs.synchronise();  // The client expects the events of the payments that it has just made.
    outbox::Reader reader(logs, lease.position, lease.types);
    auto reply_due = std::chrono::steady_clock::now();
    for (bool first = true; !context.IsCancelled(); first = false) {
        if (first || follow)
            if (auto refreshed = reader.refresh(); !refreshed) return refreshed;
        v1::ReadFeedReply reply = next_feed_reply(reader, *encoding);
        if (lease.check)
            if (auto valid = lease.check(); !valid) return valid;
        const bool last = reply.caught_up() && (!follow || !reader.intact());
        if (const auto now = std::chrono::steady_clock::now(); last || !reply.events().empty() || now >= reply_due) {
            reply.set_position(outbox::position_text(reader.position()));
            reply.set_reader(lease.reader);
            for (const std::string& node : logs.unread_nodes(reader)) reply.add_unread_nodes(node);
            if (!send(reply)) break;
            reply_due = now + feed_idle_interval;
        }
        if (last) return reader.intact();
        if (reply.caught_up()) std::this_thread::sleep_for(reply.events().empty() ? feed_poll_interval : feed_batch_interval);
    }
    return base::unavailable(msg("the request was cancelled"));
}

}  // namespace

grpc::ServerWriteReactor<v1::ReadFeedReply>* FeedStreams::open(grpc::CallbackServerContext& context, const v1::ReadFeedRequest& request,
                                                               OpenSubscription open_subscription) {
    auto produce = [this, &context, &request, open = std::move(open_subscription)](const FeedStream::Send& send) {
        std::atomic<int>& streams = request.subscription().empty() ? m_unsubscribed : m_subscribed;
        Result<> done =
            base::Error{base::ErrorCode::resource_exhausted, msg("the feed already has %1 readers, which is the limit", int{streams_max})};
        if (++streams <= streams_max) {
            const auto lease = lease_for(m_host, request, open);
            done = lease ? send_feed(m_host, *lease, request.follow(), context, send) : lease.error();
        }
        --streams;
        return done;
    };
    return new FeedStream(m_worker, context, std::move(produce));
}

}  // namespace indoubt::operators
