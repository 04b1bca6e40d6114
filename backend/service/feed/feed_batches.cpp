// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/feed/feed_batches.h"

#include "service/feed/host_logs.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t feed_reply_bytes = 1 << 20;  // The events of one more record keep a reply below gRPC's limit of 4 MiB.
constexpr int feed_reply_records_max = 20'000;
constexpr std::chrono::milliseconds feed_poll_interval{25};
constexpr std::chrono::milliseconds feed_batch_interval{100};  // Each batch costs a publisher a confirmation and a forced write.
constexpr std::chrono::seconds feed_idle_interval{1};

// A position cannot point into a record, so the events of one record stay in one batch. A skipped event ends its batch, so that a
// later failure does not hold the position before it.
outbox::Batch next_batch(outbox::Reader& reader, const outbox::Encoding& encoding, const std::set<std::string>& skipped,
                         std::size_t limit) {
    if (limit == 0 || limit > outbox::batch_events_max) limit = outbox::batch_events_max;
    outbox::Batch batch;
    std::size_t bytes = 0;
    for (int records = 0; records < feed_reply_records_max && bytes < feed_reply_bytes; ++records) {
        const auto* facts = reader.peek();
        batch.caught_up = facts == nullptr;
        if (!facts || (!batch.events.empty() && batch.events.size() + facts->size() > limit)) break;
        bool skips = false;
        for (const outbox::Fact& fact : *facts) {
            if (!skipped.empty() && skipped.contains(outbox::id_of(fact)))
                skips = true;
            else
                bytes += batch.events.emplace_back(outbox::cloud_event(fact, encoding)).json.size();
        }
        reader.advance();
        if (skips) break;
    }
    batch.position = outbox::position_text(reader.position());
    return batch;
}

}  // namespace

Result<> read_feed(Host& host, const FeedLease& lease, const FeedReading& reading, const outbox::TakeBatch& take) {
    const auto encoding = feed_encoding(host, lease.full, lease.partition_by_payment, lease.application_prefix);
    if (!encoding) return encoding.error();
    HostLogs logs(host);
    if (!reading.follows) logs.synchronise();  // The client expects the events of the payments that it has just made.
    outbox::Reader reader(logs, lease.position, lease.types, lease.application_prefix);
    auto batch_due = host.clock().now();
    for (bool first = true; !reading.cancelled(); first = false) {
        if (first || reading.follows)
            if (auto refreshed = reader.refresh(); !refreshed) return refreshed;
        outbox::Batch batch = next_batch(reader, *encoding, lease.skipped, reading.limit);
        if (lease.check)
            if (auto valid = lease.check(); !valid) return valid;
        const bool last = batch.caught_up && (!reading.follows || !reader.intact());
        if (const auto now = host.clock().now(); last || !batch.events.empty() || now >= batch_due) {
            batch.reader = lease.reader;
            batch.unread_nodes = logs.unread_nodes(reader);
            if (auto taken = take(batch); !taken) return taken;
            batch_due = now + feed_idle_interval;
        }
        if (last) return reader.intact();
        if (batch.caught_up) host.clock().sleep_for(batch.events.empty() ? feed_poll_interval : feed_batch_interval);
    }
    return base::unavailable(msg("the request was cancelled"));
}

Result<outbox::Batch> read_feed_page(Host& host, const FeedLease& lease, const FeedReading& reading, std::chrono::milliseconds wait) {
    const auto deadline = host.clock().now() + wait;
    const auto encoding = feed_encoding(host, lease.full, lease.partition_by_payment, lease.application_prefix);
    if (!encoding) return encoding.error();
    HostLogs logs(host);
    logs.synchronise();
    outbox::Reader reader(logs, lease.position, lease.types, lease.application_prefix);
    for (;;) {
        if (const auto refreshed = reader.refresh(); !refreshed) return refreshed.error();
        outbox::Batch batch = next_batch(reader, *encoding, lease.skipped, reading.limit);
        if (const auto intact = reader.intact(); !intact) {
            if (batch.caught_up && batch.events.empty()) return intact.error();
            batch.caught_up = false;  // A later call reports the damage.
        }
        batch.unread_nodes = logs.unread_nodes(reader);
        if (!batch.events.empty() || host.clock().now() >= deadline || reading.cancelled()) return batch;
        if (batch.caught_up) host.clock().sleep_for(feed_poll_interval);
    }
}

}  // namespace indoubt::operators
