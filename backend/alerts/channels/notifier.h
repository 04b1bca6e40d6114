// SPDX-License-Identifier: GPL-3.0-or-later
// Sends alerts in the background. Each channel has its own task, so a webhook that hangs delays no mail. A failed notification is retried
// with growing pauses for as long as its rule fires. Only the newest message of a rule waits for a channel. Alertmanager also
// gets each firing alert again every minute. Thread-safe.
#pragma once
#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "alerts/channels/send.h"
#include "base/periodic_task.h"
#include "base/text.h"

namespace indoubt::channels {

class Notifier {
  public:
    // Called in the channel's task after a delivery. Blocking here delays that channel.
    using Arrived = std::function<void(const events::Alert&, rules::ChannelKind)>;
    explicit Notifier(base::Clock& clock, Arrived arrived = {});
    ~Notifier();
    Notifier(const Notifier&) = delete;
    Notifier& operator=(const Notifier&) = delete;
    void stop();  // Interrupts sends, including test(), and drops pending notifications.

    // Changes the channel settings and retries pending notifications at once.
    void use(const rules::ChannelSettings& settings);
    // Queues the message on these channels, and drops the rule's pending messages on all channels.
    void dispatch(const Message& message, const std::vector<rules::ChannelKind>& channels);
    // Continues an alert that these channels received before a restart.
    void resume(const Message& message, const std::vector<rules::ChannelKind>& channels);
    // Sends once, blocking, and describes the result.
    base::Result<Text> test(rules::ChannelKind channel, const Message& message);
    // Describes the failure of each channel whose last attempt failed. Empty if there is none.
    Text trouble() const;
    Text failing() const;  // the same, but only while a notification waits for another attempt

    static constexpr int tries_when_over = 15;  // attempts to report a resolved alert, about an hour

  private:
    struct Job {
        Message message;
        std::uint64_t number = 0;
        base::Clock::Time due;
        std::chrono::milliseconds pause{0};
        int tries = 0;
        bool refresh = false;  // It has been delivered, and is repeated only for Alertmanager.
    };
    using Jobs = std::map<std::string, Job>;  // by rule
    Attempt send(rules::ChannelKind channel, const Message& message, const rules::ChannelSettings& settings) const;
    void send_due(rules::ChannelKind channel);
    // Records the result of an attempt. Requires m_mutex.
    void tried(rules::ChannelKind channel, const Job& job, const Attempt& sent, const rules::ChannelSettings& used);
    Attempt send_webhook(const Message& message, const rules::ChannelSettings& settings) const;
    // Queues a repetition of each delivered alert that has no job, if the webhook is an Alertmanager. Requires m_mutex.
    void queue_refreshes(base::Clock::Duration delay);

    base::Clock& m_clock;
    const Arrived m_arrived;
    std::atomic<bool> m_stopping{false};
    mutable std::mutex m_mutex;
    rules::ChannelSettings m_settings;
    std::uint64_t m_count = 0;
    std::map<rules::ChannelKind, Jobs> m_waiting;
    std::map<rules::ChannelKind, Text> m_trouble;  // each channel's last error, cleared by a success
    std::map<std::string, Message> m_posted;       // by rule: the alerts that the webhook knows as firing
    base::Clock::Time m_webhook_not_before;        // Retry-After applies to the requests of all rules.
    std::map<rules::ChannelKind, base::PeriodicTask> m_senders;
};

}  // namespace indoubt::channels
