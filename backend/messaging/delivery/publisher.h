// SPDX-License-Identifier: GPL-3.0-or-later
// Carries the events of a subscription to a sink. The position is stored only after the sink has confirmed a batch, so the process can be
// killed at any time. One thread.
#pragma once
#include <atomic>
#include <chrono>
#include <map>
#include <stop_token>
#include <vector>

#include "messaging/delivery/sink.h"
#include "messaging/outbox/subscription.h"

namespace indoubt::delivery {

class Publisher {
  public:
    struct Options {
        std::string subscription;
        bool once = false;  // Ends with the existing events, and at the first error.
        bool retry_sink = true;
        std::function<OpenedSink()> open_sink;
        std::function<void(const Text&)> log;
        // Reads the subscription in batches of at most `batch_events`. It follows the feed unless `once` is set.
        std::function<base::Result<>(const outbox::TakeBatch&, const std::stop_token&)> read;
        std::function<base::Result<>(const outbox::Acknowledgement&)> acknowledge;
        std::size_t batch_events = outbox::batch_events_max;
    };

    Publisher(Options options, const std::atomic<int>& stop_signal) : m_options(std::move(options)), m_stop_signal(stop_signal) {}

    base::Result<> run();
    std::uint64_t published() const { return m_published; }
    bool sink_failed() const { return m_sink_failed; }  // The error of run() came from the sink, not from the cluster.

  private:
    using Clock = std::chrono::steady_clock;
    using Events = std::span<const outbox::Event>;
    static constexpr std::chrono::milliseconds first_delay{100}, longest_delay{5000};

    base::Result<> publish(const outbox::Batch& batch);
    base::Result<> open_sink();
    base::Result<> send(Events& events);
    base::Result<> send_window(Events& unconfirmed);
    void handle_failure(Events& events, const Text& problem);
    bool report_progress();
    base::Result<> while_waiting(const Text& cause, Clock::time_point since);
    void report(const Text& problem);
    void log_problem(const Text& problem);
    void back_off();
    bool interrupted() const { return m_stop_signal != 0 || !m_reported; }

    Options m_options;
    const std::atomic<int>& m_stop_signal;

    std::unique_ptr<Sink> m_sink;
    bool m_was_connected = false, m_sink_failed = false;
    std::size_t m_window = outbox::batch_events_max;
    std::chrono::milliseconds m_delay = first_delay;

    std::uint64_t m_reader = 0, m_published = 0;
    std::vector<std::string> m_unread_nodes;
    std::vector<outbox::Event> m_remaining;           // the rest of the batch, once events were confirmed out of order
    std::map<std::string, std::uint32_t> m_failures;  // by the id of an event of the batch
    outbox::BlockingEvent m_blocking;
    Text m_problem;
    base::Result<> m_reported = base::Ok{};  // An error means that this process may no longer be the subscription's reader.
    Clock::time_point m_reported_at;
};

}  // namespace indoubt::delivery
