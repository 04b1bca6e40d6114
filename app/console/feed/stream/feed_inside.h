// SPDX-License-Identifier: GPL-3.0-or-later
// The private state of Feed. Include from feed*.cpp only.
#pragma once
#include <QTimer>

#include "client/api/operator_client.h"
#include "feed/session/serial_queue.h"
#include "feed/stream/feed.h"
#include "feed/stream/feed_engine.h"
#include "feed/stream/past_window.h"

namespace indoubt::console::feed {

struct Feed::Inside {
    static constexpr int second_ms = 1000, ask_ms = 500, idle_ms = 10'000;
    Inside(Feed* feed, std::size_t eventsMax)
        : engine(
              [feed] {
                  QMetaObject::invokeMethod(
                      feed, [feed] { feed->drain(); }, Qt::QueuedConnection);
              },
              eventsMax),
          past([feed](PastShown&& shown) {
              auto arrived = std::make_shared<PastShown>(std::move(shown));
              QMetaObject::invokeMethod(
                  feed, [feed, arrived] { feed->arrive(std::move(*arrived)); }, Qt::QueuedConnection);
          }) {
        second.setInterval(second_ms);
        ask.setInterval(ask_ms);
    }
    ~Inside() {
        clock.waitForDone();
        pool.waitForDone();
        subscription.reset();
    }
    FeedEngine engine;
    PastWindow past;
    std::shared_ptr<client::OperatorClient> client;
    std::unique_ptr<client::Subscription> subscription;  // touched on the pool's one thread only, and at the end
    SerialQueue pool{"feed calls"}, clock{"feed clock"};
    QTimer second, play, ask;
    bool asks = false;            // polls the cluster's clock, one call at a time
    bool pollsHosts = false;      // false while a call is in progress
    bool newStream = false;       // its start has not been dated by the gateway's clock yet
    std::int64_t activeAtNs = 0;  // the last event or input, on the steady clock
    base::Xid playing;
    bool held = false;  // its replay is paused
    void endReplay() {
        play.stop();
        held = false;
    }
    int untilSpan = 0;  // seconds until the history span is queried again
};

}  // namespace indoubt::console::feed
