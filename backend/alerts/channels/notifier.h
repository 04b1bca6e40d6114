// SPDX-License-Identifier: GPL-3.0-or-later
// Sends alerts on their ways, each from a thread of its own: whoever judges payments hands one over and goes on, and a webhook that hangs
// holds up no mail. What keeps an alert from leaving may last, and may be what it tells of: so it is tried with growing pauses for as long
// as the rule rings. Of a rule only the newest message waits for a way. Any thread.
#pragma once
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "alerts/channels/send.h"

namespace indoubt::channels {

class Notifier {
  public:
    // On the way's own thread: it has taken this alert. Waiting here holds up that way.
    using Arrived = std::function<void(const events::Alert&, rules::ChannelKind)>;
    explicit Notifier(std::chrono::milliseconds first_pause = std::chrono::seconds(2), Arrived arrived = {});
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
    using Clock = std::chrono::steady_clock;
    struct Job {
        Message message;
        std::uint64_t number = 0;
        Clock::time_point due;
        std::chrono::milliseconds pause{0};
        int tries = 0;
    };
    using Jobs = std::map<std::string, Job>;  // by rule
    base::Result<> send(rules::ChannelKind channel, const Message& message, const rules::ChannelSettings& settings) const;
    void run(rules::ChannelKind channel);
    // m_mutex; `leads_elsewhere`: the way does by now.
    void tried(rules::ChannelKind channel, const Job& job, const base::Result<>& sent, bool leads_elsewhere);

    const std::chrono::milliseconds m_first_pause;
    const Arrived m_arrived;
    std::atomic<bool> m_stopping{false};
    mutable std::mutex m_mutex;
    std::condition_variable m_changed;
    rules::ChannelSettings m_settings;
    std::uint64_t m_count = 0;
    std::map<rules::ChannelKind, Jobs> m_waiting;
    std::map<rules::ChannelKind, std::string> m_trouble;  // of each way, since it last reached somebody
    std::vector<std::thread> m_threads;
};

}  // namespace indoubt::channels
