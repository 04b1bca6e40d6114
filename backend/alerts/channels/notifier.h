// SPDX-License-Identifier: GPL-3.0-or-later
// Sends alerts in the background. Each channel has its own task, so a webhook that hangs delays no mail. A failed notification is retried
// with growing pauses for as long as its rule fires. Only the newest message of a rule waits for a channel. Thread-safe.
#pragma once
#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "alerts/channels/send.h"
#include "base/periodic_task.h"

namespace indoubt::channels {

class Notifier {
  public:
    // Called in the channel's task after a delivery. Blocking here delays that channel.
    using Arrived = std::function<void(const events::Alert&, rules::ChannelKind)>;
    explicit Notifier(base::Clock& clock, Arrived arrived = {});
    ~Notifier();
    Notifier(const Notifier&) = delete;
    Notifier& operator=(const Notifier&) = delete;
    void stop();  // soon, also for whoever waits in test(); what waits is not sent any more

    // Where the ways lead from now on. What waits is tried at once.
    void use(const rules::ChannelSettings& settings);
    // On no other way than these does anything wait of the same rule any more.
    void dispatch(const Message& message, const std::vector<rules::ChannelKind>& channels);
    // Once, while the caller waits. What came of it, in words.
    base::Result<std::string> test(rules::ChannelKind channel, const Message& message);
    // Of each way the last alert that did not reach anybody, and why; empty: others did since.
    std::string trouble() const;

    static constexpr int tries_when_over = 15;  // of the message that it is over: about an hour

  private:
    struct Job {
        Message message;
        std::uint64_t number = 0;
        base::Clock::Time due;
        std::chrono::milliseconds pause{0};
        int tries = 0;
    };
    using Jobs = std::map<std::string, Job>;  // by rule
    base::Result<> send(rules::ChannelKind channel, const Message& message, const rules::ChannelSettings& settings) const;
    void send_due(rules::ChannelKind channel);
    // m_mutex; `leads_elsewhere`: the way does by now.
    void tried(rules::ChannelKind channel, const Job& job, const base::Result<>& sent, bool leads_elsewhere);

    base::Clock& m_clock;
    const Arrived m_arrived;
    std::atomic<bool> m_stopping{false};
    mutable std::mutex m_mutex;
    rules::ChannelSettings m_settings;
    std::uint64_t m_count = 0;
    std::map<rules::ChannelKind, Jobs> m_waiting;
    std::map<rules::ChannelKind, std::string> m_trouble;  // of each way, since it last reached somebody
    std::map<rules::ChannelKind, base::PeriodicTask> m_senders;
};

}  // namespace indoubt::channels
