// SPDX-License-Identifier: GPL-3.0-or-later
// What subscriptions need from the feed. The functions read the logs, so they run on workers.
#pragma once
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "messaging/outbox/cloud_event.h"
#include "messaging/outbox/position.h"
#include "service/host/host.h"

namespace indoubt::operators {

// Resolves "start", "now" or a written position. OUT_OF_RANGE: the logs do not contain it. A host without payments has no feed.
Result<outbox::Position> resolve_feed_position(Host& host, std::string_view text);
// The position before the first record that was written at or after this time.
Result<outbox::Position> feed_position_at(Host& host, std::int64_t time_ns);

// How a reader's events are written. It fails if the cluster's feed key cannot be read, because other account ids would mislead readers.
Result<outbox::Encoding> feed_encoding(Host& host, bool full, bool partition_by_payment, const std::string& application_prefix = {});

struct FeedLag {
    std::int64_t oldest_ns = 0;  // the time of the first event after the position; 0: none was found
    std::uint64_t records = 0;   // from that event on
    // No event lies between the given position and this one. A call reads a limited number of records, so pass it to the next call.
    outbox::Position searched;
    std::vector<std::string> unread_nodes;
};
// Fails as a reader at that position would: with OUT_OF_RANGE or DATA_LOSS.
Result<FeedLag> measure_feed_lag(Host& host, const outbox::Position& position, const outbox::Types& types,
                                 const std::string& application_prefix = {});

// The records of the event with this id, if it is among the first events after the position. It is empty otherwise. Several logs can repeat
// an event.
Result<outbox::Position> find_feed_event(Host& host, const outbox::Position& position, const outbox::Types& types,
                                         const std::string& application_prefix, const std::string& id);

// A stream's exclusive use of a subscription.
struct FeedLease {
    outbox::Position position;
    outbox::Types types;
    bool full = false;
    bool partition_by_payment = false;
    std::uint64_t reader = 0;
    // Called before each reply, and its error ends the stream. It is destroyed when the stream ends, which releases what it has captured.
    std::function<Result<>()> check = {};
    std::string application_prefix = {};  // If it is set, the events are filtered and encoded for the application with this key prefix.
    std::set<std::string> skipped = {};   // the ids of events that are left out
};
using OpenSubscription = std::function<Result<FeedLease>(const std::string& name)>;

}  // namespace indoubt::operators
