// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/delivery/publisher.h"

#include <fmt/format.h>

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <utility>

#include "base/reason_code.h"

namespace indoubt::delivery {
namespace {

constexpr std::chrono::seconds confirm_warning_time{10}, confirm_timeout_once{60}, previous_reader_timeout{5};
constexpr std::chrono::milliseconds change_poll_interval{500};

// Besides outages, the publisher waits for another reader to leave and for a paused subscription to be resumed.
bool feed_may_recover(const base::Error& error) {
    using enum base::ErrorCode;
    const auto code = error.code;
    return code == unavailable || code == deadline_exceeded || code == resource_exhausted || code == aborted || code == internal ||
           code == already_exists || code == failed_precondition;
}

// Like Options::read, but merges the batches that arrive while `take` runs. Each batch costs a confirmation and a stored position, so a
// slow broker would otherwise fall ever further behind a feed of small batches.
base::Result<> read_merged(const Publisher::Options& options, const outbox::TakeBatch& take) {
    std::mutex mutex;
    std::condition_variable_any changed;
    std::optional<outbox::Batch> pending;
    std::optional<base::Result<>> ended;
    const std::jthread reader([&](const std::stop_token& stop) {
        const auto merge = [&](outbox::Batch batch) -> base::Result<> {
            std::unique_lock lock(mutex);
            const auto fits = [&] { return !pending || pending->events.size() + batch.events.size() <= options.batch_events; };
            if (!changed.wait(lock, stop, fits)) return base::unavailable({});
            if (pending)
                batch.events.insert(batch.events.begin(), std::move_iterator(pending->events.begin()),
                                    std::move_iterator(pending->events.end()));
            pending = std::move(batch);
            changed.notify_all();
            return base::Ok{};
        };
        auto result = options.read(merge, stop);
        const std::lock_guard lock(mutex);
        ended = std::move(result);
        changed.notify_all();
    });
    for (;;) {
        std::unique_lock lock(mutex);
        changed.wait(lock, [&] { return pending || ended; });
        if (!pending) return *ended;
        const auto batch = std::exchange(pending, std::nullopt);
        lock.unlock();
        changed.notify_all();
        if (auto taken = take(*batch); !taken) return taken;
    }
}

}  // namespace

base::Result<> Publisher::run() {
    const auto started = Clock::now();
    while (m_stop_signal == 0) {
        auto read = read_merged(m_options, [this](const outbox::Batch& batch) { return publish(batch); });
        if (m_stop_signal != 0) break;
        if (read && m_options.once && !m_unread_nodes.empty())
            return base::failed_precondition(msg("some events may be missing, because these logs cannot be read to the end now: %1",
                                                 fmt::format("{}", fmt::join(m_unread_nodes, ", "))));
        // The daemon may not have noticed yet that the previous run has ended.
        if (m_options.once && !read && read.error().code == base::ErrorCode::already_exists &&
            Clock::now() < started + previous_reader_timeout) {
            std::this_thread::sleep_for(first_delay);
            continue;
        }
        if (m_options.once || m_sink_failed) return read;
        if (!read) {
            const bool restarting = m_reader != 0 && read.error().reason == base::ReasonCode::token_unavailable;
            if (!restarting && !feed_may_recover(read.error())) return read;
            log_problem(read.error().message);
        }
        m_sink.reset();  // Nothing keeps it alive until the feed is back.
        back_off();
    }
    return base::Ok{};
}

base::Result<> Publisher::publish(const outbox::Batch& batch) {
    m_reader = batch.reader;
    m_unread_nodes = batch.unread_nodes;
    m_reported = base::Ok{};
    m_reported_at = Clock::now();
    m_failures.clear();
    Events events = batch.events;
    bool was_heard = false;
    while (!interrupted()) {
        auto sent = send(events);
        if (sent) {
            auto stored = m_options.acknowledge({m_options.subscription, m_reader, batch.position});
            if (!stored) return stored;
            if (!m_problem.empty()) m_options.log(msg("publishing has resumed"));
            m_problem.clear();
            m_delay = first_delay;
            return stored;
        }
        m_sink.reset();
        if (interrupted()) break;
        // A wrong password or name ends the command only at its start. Later, the broker's administrator can still undo the change.
        m_sink_failed = m_options.once || !m_options.retry_sink || (!m_was_connected && sent.error().code != base::ErrorCode::unavailable);
        report(sent.error().message);
        if (m_sink_failed) return sent;
        was_heard = was_heard || m_reported.ok();
        // Only the answer to a report shows that the subscription was paused or changed meanwhile.
        const auto end = Clock::now() + m_delay;
        for (bool is_over = false; !is_over && !interrupted();) {
            std::this_thread::sleep_for(first_delay);
            is_over = Clock::now() >= end;
            if (is_over || Clock::now() - m_reported_at >= change_poll_interval) report(sent.error().message);
        }
        m_delay = std::min(2 * m_delay, longest_delay);
    }
    if (was_heard) m_delay = first_delay;  // The destination's failures must not delay the next reader, for example after a skip.
    return m_reported ? base::unavailable({}) : m_reported.error();
}

base::Result<> Publisher::open_sink() {
    auto opened = m_options.open_sink();
    if (!opened) return opened.error();
    m_sink = std::move(*opened);
    if (!m_was_connected)
        for (const Text& warning : m_sink->warnings()) m_options.log(msg("warning: %1", warning));
    m_was_connected = true;
    return base::Ok{};
}

// After an error, sending continues with the first unconfirmed event alone, and the window then doubles. A broker with room for less than a
// batch therefore makes progress, and one that keeps rejecting an event does not receive the later ones again and again.
base::Result<> Publisher::send(Events& events) {
    if (auto connected = m_sink ? m_sink->keep_alive() : open_sink(); !connected) {
        m_blocking = {};
        return connected;
    }
    while (!events.empty()) {
        const std::size_t count = std::min(m_window, events.size());
        Events unconfirmed = events.first(count);
        auto sent = send_window(unconfirmed);
        const std::size_t confirmed = count - unconfirmed.size();
        events = events.subspan(confirmed);
        m_published += confirmed;
        if (confirmed > 0 && !events.empty()) m_delay = first_delay;
        m_window = sent ? std::min(m_window + confirmed, outbox::batch_events_max) : 1;
        if (!sent) {
            handle_failure(events, sent.error().message);
            return sent;
        }
        if (!events.empty() && !report_progress()) return base::unavailable({});
    }
    return base::Ok{};
}

base::Result<> Publisher::send_window(Events& unconfirmed) {
    std::size_t left = unconfirmed.size();
    auto since = Clock::now();
    return m_sink->send(unconfirmed, [&](const Text& cause) -> base::Result<> {
        if (std::exchange(left, unconfirmed.size()) != unconfirmed.size()) {
            since = Clock::now();
            if (!report_progress()) return base::unavailable({});
        }
        if (!unconfirmed.empty()) {
            const outbox::Event& oldest = unconfirmed.front();
            const auto failures = m_failures.find(oldest.id);
            m_blocking = {oldest.id, oldest.subject, 0, failures == m_failures.end() ? 1 : failures->second + 1};
        }
        return while_waiting(cause, since);
    });
}

// Notes the event that has failed, removes those that were confirmed ahead of it, and waits for as long as the destination has asked.
void Publisher::handle_failure(Events& events, const Text& problem) {
    const SendFailure failure = m_sink->last_failure();
    m_blocking = {};
    if (failure.index < events.size()) {
        const outbox::Event& failed = events[failure.index];
        m_blocking = {failed.id, failed.subject, failure.http_status, ++m_failures[failed.id]};
    }
    if (!failure.confirmed.empty()) {
        std::vector<outbox::Event> remaining;
        for (std::size_t index = 0; index < events.size(); ++index)
            if (!std::ranges::binary_search(failure.confirmed, index)) remaining.push_back(events[index]);
        m_remaining = std::move(remaining);
        events = m_remaining;
        m_published += failure.confirmed.size();
    }
    for (const auto since = Clock::now(); Clock::now() < since + failure.retry_after && while_waiting(problem, since);)
        std::this_thread::sleep_for(first_delay);
}

// During a slow batch, the cluster must still hear from its reader, and a pause must take effect. Returns whether to continue.
bool Publisher::report_progress() {
    if (Clock::now() - m_reported_at < std::chrono::seconds(1)) return true;
    report({});
    return !interrupted();
}

base::Result<> Publisher::while_waiting(const Text& cause, Clock::time_point since) {
    const auto now = Clock::now();
    if (now - since < std::chrono::seconds(1)) return base::Ok{};
    const Text problem = cause.empty() ? msg("the destination has not confirmed the last events") : cause;
    if ((!cause.empty() || now - since >= confirm_warning_time) && now - m_reported_at >= std::chrono::seconds(1)) report(problem);
    if (interrupted() || (m_options.once && now - since >= confirm_timeout_once)) return base::unavailable(problem);
    return base::Ok{};
}

void Publisher::report(const Text& problem) {
    if (!m_sink_failed && !problem.empty()) log_problem(problem);
    m_reported = m_options.acknowledge({.subscription = m_options.subscription,
                                        .reader = m_reader,
                                        .error = problem.english(),
                                        .blocking_event = problem.empty() ? outbox::BlockingEvent() : m_blocking});
    m_reported_at = Clock::now();
}

void Publisher::log_problem(const Text& problem) {
    if (problem != m_problem) m_options.log(msg("%1 (retrying)", problem));
    m_problem = problem;
}

void Publisher::back_off() {
    for (const auto end = Clock::now() + m_delay; m_stop_signal == 0 && Clock::now() < end;) std::this_thread::sleep_for(first_delay);
    m_delay = std::min(2 * m_delay, longest_delay);
}

}  // namespace indoubt::delivery
