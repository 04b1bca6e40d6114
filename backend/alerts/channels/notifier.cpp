// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/channels/notifier.h"

#include <algorithm>
#include <future>

#include "base/text.h"

namespace indoubt::channels {

namespace {

constexpr std::chrono::milliseconds first_pause = std::chrono::seconds(2), longest_pause = std::chrono::minutes(5);

bool uses_alertmanager(const rules::ChannelSettings& settings) {
    return !settings.webhook.empty() && settings.webhook_format == rules::WebhookFormat::alertmanager;
}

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
    if (m_settings.webhook != settings.webhook) m_webhook_not_before = {};
    m_settings = settings;
    std::erase_if(m_waiting[rules::ChannelKind::webhook], [](const auto& entry) { return entry.second.refresh; });
    queue_refreshes({});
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
    if (!message.alert.firing && !m_waiting[rules::ChannelKind::webhook].contains(message.alert.rule)) m_posted.erase(message.alert.rule);
    queue_refreshes({});
}

void Notifier::resume(const Message& message, const std::vector<rules::ChannelKind>& channels) {
    if (!message.alert.firing || std::ranges::find(channels, rules::ChannelKind::webhook) == channels.end()) return;
    std::lock_guard lock(m_mutex);
    m_posted.try_emplace(message.alert.rule, message);
    queue_refreshes({});
}

void Notifier::queue_refreshes(base::Clock::Duration delay) {
    if (!uses_alertmanager(m_settings)) return;
    for (const auto& [rule, message] : m_posted)
        m_waiting[rules::ChannelKind::webhook].try_emplace(rule, Job{message, ++m_count, m_clock.now() + delay, first_pause, 0, true});
    m_senders.at(rules::ChannelKind::webhook).wake(delay);
}

Attempt Notifier::send_webhook(const Message& message, const rules::ChannelSettings& settings) const {
    if (!uses_alertmanager(settings))
        return post(settings.webhook, settings.webhook_format == rules::WebhookFormat::slack ? as_slack(message) : as_json(message),
                    m_stopping);
    std::optional<Message> previous;
    if (!message.test) {
        std::lock_guard lock(m_mutex);
        if (const auto posted = m_posted.find(message.alert.rule); posted != m_posted.end()) previous = posted->second;
    }
    const std::chrono::nanoseconds now = std::chrono::system_clock::now().time_since_epoch();
    const std::string body = as_alertmanager(message, previous, now.count());
    const auto urls = rules::webhook_urls(settings);
    if (urls.size() == 1) return post(alertmanager_url(urls.front()), body, m_stopping);
    // Each member of an Alertmanager cluster must get every alert. One is enough to deliver it, and the next refresh tries the others
    // again.
    std::vector<std::future<Attempt>> attempts;
    attempts.reserve(urls.size());
    for (const std::string& url : urls)
        attempts.push_back(std::async(std::launch::async, post, alertmanager_url(url), std::cref(body), std::cref(m_stopping)));
    std::vector<Text> failures;
    for (std::size_t i = 0; i < urls.size(); ++i)
        if (const Attempt one = attempts[i].get(); !one.result)
            failures.push_back(msg("%1: %2", rules::server_of(urls[i]), one.result.error().message));
    if (failures.size() == urls.size()) return {base::unavailable(base::join(failures))};
    return {base::Ok{}, {}, base::join(failures)};
}

Attempt Notifier::send(rules::ChannelKind channel, const Message& message, const rules::ChannelSettings& settings) const {
    switch (channel) {
        case rules::ChannelKind::window:
            break;  // The console reads its alerts from the nodes' logs.
        case rules::ChannelKind::desktop:
            return {notify_desktop(message)};
        case rules::ChannelKind::webhook:
            if (settings.webhook.empty())
                return {base::failed_precondition(msg("webhook: no URL is configured; set one with `indoubtctl channel set --webhook`"))};
            return send_webhook(message, settings);
        case rules::ChannelKind::mail:
            if (settings.mail.empty())
                return {base::failed_precondition(msg("mail: no recipient is configured; set one with `indoubtctl channel set --mail`"))};
            return send_mail(settings, message, m_stopping);
    }
    return {base::Ok{}};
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
    const Attempt sent = send(channel, message, settings);
    if (!sent.result) return sent.result.error();
    if (!sent.warning.empty()) return base::unavailable(sent.warning);
    switch (channel) {
        case rules::ChannelKind::window:
            return msg("the test alert is shown for a few seconds in every console and in `indoubtctl alerts`");
        case rules::ChannelKind::desktop:
            return msg("the desktop notification was shown");
        case rules::ChannelKind::webhook:
            return msg("the webhook accepted the notification");
        case rules::ChannelKind::mail:
            if (!settings.smtp.empty()) return msg("the SMTP server accepted the message; check the mailbox to confirm delivery");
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

Text Notifier::failing() const {
    std::lock_guard lock(m_mutex);
    for (const auto& [channel, jobs] : m_waiting)
        if (!m_settings.off && std::ranges::any_of(jobs, [](const auto& job) { return job.second.tries > 0; }))
            return m_trouble.at(channel);
    return {};
}

void Notifier::send_due(rules::ChannelKind channel) {
    std::unique_lock lock(m_mutex);
    Jobs& jobs = m_waiting[channel];
    while (!m_stopping) {
        const auto next =
            std::min_element(jobs.begin(), jobs.end(), [](const auto& a, const auto& b) { return a.second.due < b.second.due; });
        if (next == jobs.end() || m_settings.off) return;
        const auto due = channel == rules::ChannelKind::webhook ? std::max(next->second.due, m_webhook_not_before) : next->second.due;
        if (const auto left = due - m_clock.now(); left.count() > 0) return m_senders.at(channel).wake(left);
        const Job job = next->second;
        const rules::ChannelSettings settings = m_settings;
        lock.unlock();
        const auto sent = send(channel, job.message, settings);
        if (sent.result && !job.refresh && m_arrived) m_arrived(job.message.alert, channel);
        lock.lock();
        if (!m_stopping) tried(channel, job, sent, settings);
    }
}

void Notifier::tried(rules::ChannelKind channel, const Job& job, const Attempt& sent, const rules::ChannelSettings& used) {
    const std::string& rule = job.message.alert.rule;
    m_trouble[channel] =
        sent.result ? sent.warning : msg("The notification for \"%1\" was not delivered. %2", rule, sent.result.error().message);
    Jobs& jobs = m_waiting[channel];
    const auto known = jobs.find(rule);
    const bool newest = known != jobs.end() && known->second.number == job.number;  // false if a newer message has replaced it
    const bool webhook = channel == rules::ChannelKind::webhook;
    if (webhook && used.webhook == m_settings.webhook) m_webhook_not_before = m_clock.now() + sent.retry_after;
    if (sent.result) {
        // An alert whose job was dropped during the request may have resolved, so it must not be refreshed.
        if (webhook && job.message.alert.firing && known != jobs.end()) m_posted.insert_or_assign(rule, job.message);
        if (webhook && !job.message.alert.firing) m_posted.erase(rule);
        if (newest) jobs.erase(known);
        for (auto& [name, other] : jobs)
            if (other.tries > 0) other.due = m_clock.now();  // the channel works again
        if (webhook) queue_refreshes(used == m_settings ? alertmanager_refresh : base::Clock::Duration());
        return;
    }
    if (!newest) return;
    Job& again = known->second;
    if (++again.tries >= tries_when_over && !again.message.alert.firing) {
        if (webhook) m_posted.erase(rule);
        jobs.erase(known);
        return;
    }
    again.due = m_clock.now();
    if (used != m_settings) return;
    again.due += again.pause;
    again.pause =
        std::min(again.pause * 4, webhook && uses_alertmanager(used) ? std::chrono::milliseconds(alertmanager_refresh) : longest_pause);
}

}  // namespace indoubt::channels
