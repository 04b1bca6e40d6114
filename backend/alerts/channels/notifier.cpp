// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/channels/notifier.h"

#include <algorithm>

#include "base/text.h"

namespace indoubt::channels {

namespace {

constexpr std::chrono::milliseconds first_pause = std::chrono::seconds(2), longest_pause = std::chrono::minutes(5);

}  // namespace

Notifier::Notifier(base::Clock& clock, Arrived arrived) : m_clock(clock), m_arrived(std::move(arrived)) {
    for (const rules::ChannelKind channel : {rules::ChannelKind::desktop, rules::ChannelKind::webhook, rules::ChannelKind::mail})
        m_senders.try_emplace(channel, clock, std::string(rules::word(channel)), base::PeriodicTask::on_request,
                              [this, channel] { send_due(channel); });
}

Notifier::~Notifier() { stop(); }

void Notifier::stop() {
    m_stopping = true;
    for (auto& [channel, sender] : m_senders) sender.stop();
}

void Notifier::use(const rules::ChannelSettings& settings) {
    std::lock_guard lock(m_mutex);
    if (m_settings == settings) return;
    m_settings = settings;
    for (auto& [channel, jobs] : m_waiting)
        for (auto& [rule, job] : jobs) job.due = m_clock.now();
    for (auto& [channel, sender] : m_senders) sender.wake();
}

void Notifier::dispatch(const Message& message, const std::vector<rules::ChannelKind>& channels) {
    std::lock_guard lock(m_mutex);
    for (auto& [channel, jobs] : m_waiting) jobs.erase(message.alert.rule);
    for (const rules::ChannelKind channel : channels) {
        const auto sender = m_senders.find(channel);
        if (sender == m_senders.end()) continue;  // The console reads its alerts from the nodes' logs.
        m_waiting[channel].insert_or_assign(message.alert.rule, Job{message, ++m_count, m_clock.now(), first_pause});
        sender->second.wake();
    }
}

base::Result<> Notifier::send(rules::ChannelKind channel, const Message& message, const rules::ChannelSettings& settings) const {
    switch (channel) {
        case rules::ChannelKind::window:
            return base::Ok{};  // The console reads its alerts from the nodes' logs.
        case rules::ChannelKind::desktop:
            return notify_desktop(message);
        case rules::ChannelKind::webhook:
            if (settings.webhook.empty())
                return base::failed_precondition(msg("webhook: no URL is configured; set one with `indoubtctl channel set --webhook`"));
            return post(settings.webhook, message, m_stopping);
        case rules::ChannelKind::mail:
            if (settings.mail.empty())
                return base::failed_precondition(msg("mail: no recipient is configured; set one with `indoubtctl channel set --mail`"));
            return mail(settings.mail, message, m_stopping);
    }
    return base::Ok{};
}

base::Result<Text> Notifier::test(rules::ChannelKind channel, const Message& message) {
    rules::ChannelSettings settings;
    {
        std::lock_guard lock(m_mutex);
        settings = m_settings;
    }
    if (settings.off && channel != rules::ChannelKind::window)
        return base::failed_precondition(
            msg("notifications are disabled because this cluster was restored from a backup; enable them with `indoubtctl channel set "
                "--enable`"));
    if (auto sent = send(channel, message, settings); !sent) return sent.error();
    switch (channel) {
        case rules::ChannelKind::window:
            return msg("the test alert is shown for a few seconds in every console and in `indoubtctl alerts`");
        case rules::ChannelKind::desktop:
            return msg("the desktop notification was shown");
        case rules::ChannelKind::webhook:
            return msg("the webhook accepted the notification");
        case rules::ChannelKind::mail:
            return msg("sendmail accepted the message; check the mailbox to confirm delivery");
    }
    return Text();
}

Text Notifier::trouble() const {
    std::lock_guard lock(m_mutex);
    Text all;
    for (const auto& [channel, text] : m_trouble)
        if (!text.empty()) all = all.empty() ? text : msg("%1. %2", all, text);
    return all;
}

void Notifier::send_due(rules::ChannelKind channel) {
    std::unique_lock lock(m_mutex);
    Jobs& jobs = m_waiting[channel];
    while (!m_stopping) {
        const auto next =
            std::min_element(jobs.begin(), jobs.end(), [](const auto& a, const auto& b) { return a.second.due < b.second.due; });
        if (next == jobs.end() || m_settings.off) return;
        if (const auto left = next->second.due - m_clock.now(); left.count() > 0) return m_senders.at(channel).wake(left);
        const Job job = next->second;
        const rules::ChannelSettings settings = m_settings;
        lock.unlock();
        const auto sent = send(channel, job.message, settings);
        if (sent && m_arrived) m_arrived(job.message.alert, channel);
        lock.lock();
        if (!m_stopping) tried(channel, job, sent, settings != m_settings);
    }
}

void Notifier::tried(rules::ChannelKind channel, const Job& job, const base::Result<>& sent, bool settings_changed) {
    const std::string& rule = job.message.alert.rule;
    m_trouble[channel] = sent ? Text() : msg("The notification for \"%1\" was not delivered. %2", rule, sent.error().message);
    Jobs& jobs = m_waiting[channel];
    const auto known = jobs.find(rule);
    const bool newest = known != jobs.end() && known->second.number == job.number;  // false if a newer message has replaced it
    if (sent) {
        if (newest) jobs.erase(known);
        for (auto& [name, other] : jobs) other.due = m_clock.now();  // the channel works again
        return;
    }
    if (!newest) return;
    Job& again = known->second;
    if (++again.tries >= tries_when_over && !again.message.alert.firing) {
        jobs.erase(known);
        return;
    }
    again.due = m_clock.now();
    if (settings_changed) return;
    again.due += again.pause;
    again.pause = std::min(again.pause * 4, longest_pause);
}

}  // namespace indoubt::channels
