// SPDX-License-Identifier: GPL-3.0-or-later
// Replacements for a sleep before an assertion that nothing happened. They complete pending work regardless of the machine's load.
// They do not advance timers with a nonzero interval, and do not wait for events that the cluster has yet to deliver.
#pragma once
#include <QCoreApplication>
#include <QThreadPool>
#include <chrono>
#include <future>
#include <memory>

#include "feed/session/executor.h"
#include "feed/stream/feed.h"
#include "feed/stream/place.h"

namespace indoubt::tests {

// Runs queued calls, layouts, zero timers and deferred deletions, and those that they post in turn.
// The number of turns is fixed because the event queue of a live console never stays empty.
inline void drainEvents() {
    constexpr int turns = 8;
    for (int turn = 0; turn < turns; ++turn) {
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
}

// Also completes the executor's calls and scans and delivers their results, for a chain of up to four that start one another.
// Returns false if one of them does not finish.
[[nodiscard]] inline bool drain(console::feed::Executor& executor) {
    constexpr int rounds = 4, timeoutMs = 60'000;
    auto* calls = executor.findChild<QThreadPool*>();
    drainEvents();
    for (int round = 0; round < rounds; ++round) {
        const auto reached = std::make_shared<std::promise<void>>();
        const auto earlierScans = reached->get_future();
        executor.scan<int>(
            &executor, [reached](const std::stop_token&, const auto&) { reached->set_value(); }, [](int) {});
        if (earlierScans.wait_for(std::chrono::milliseconds(timeoutMs)) != std::future_status::ready) return false;
        if (!calls || !calls->waitForDone(timeoutMs)) return false;
        drainEvents();
    }
    return true;
}

// Emits the feed's one-second tick, which drives periodic refreshes and queries, and completes the work of each tick.
[[nodiscard]] inline bool passSeconds(const console::feed::Context& context, int seconds) {
    if (!drain(*context.executor)) return false;
    for (int tick = 0; tick < seconds; ++tick) {
        emit context.feed->secondPassed();
        if (!drain(*context.executor)) return false;
    }
    return true;
}

}  // namespace indoubt::tests
