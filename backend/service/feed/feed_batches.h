// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the feed in batches, no faster than they are taken. It blocks.
#pragma once
#include <chrono>

#include "service/feed/feed_reader.h"

namespace indoubt::operators {

struct FeedReading {
    bool follows = false;   // Otherwise it ends with the events that existed when it began.
    std::size_t limit = 0;  // events in a batch; 0: the maximum
    std::function<bool()> cancelled;
};

// The first batch comes at once, and an idle feed has an empty one every second. An error of `take` ends the reading.
Result<> read_feed(Host& host, const FeedLease& lease, const FeedReading& reading, const outbox::TakeBatch& take);
// The next batch, which is empty if no event was found within `wait`.
Result<outbox::Batch> read_feed_page(Host& host, const FeedLease& lease, const FeedReading& reading, std::chrono::milliseconds wait);

}  // namespace indoubt::operators
