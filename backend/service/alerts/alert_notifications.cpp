// SPDX-License-Identifier: GPL-3.0-or-later
// The part of AlertEvaluator that decides which channels are notified, and when.
#include <algorithm>

#include "service/alerts/alert_evaluator.h"
#include "service/history/range_source.h"
#include "view/summary/incident_text.h"
#include "view/summary/incidents.h"

namespace indoubt::operators {

namespace {

constexpr auto impact_patience = std::chrono::seconds(2);

bool affects_payments(const std::string& alert) {
    const rules::BuiltInName name = rules::built_in_name(alert);
    return !name.subject.empty() && name.rule->effect != rules::Effect::none;
}

}  // namespace

channels::Message AlertEvaluator::message_of(const events::Alert& alert) const {
    channels::Message message{alert, m_host.facts().shape.name};
    if (const auto kept = m_gauges.find(alert.rule); kept != m_gauges.end()) {
        message.severity = kept->second.rule.severity;
    } else if (const auto name = rules::built_in_name(alert.rule); !name.subject.empty()) {
        message.severity = m_built_in.severity_of(alert.rule);
        message.cause = name.rule->name();
        message.node = name.node().empty() ? "" : name.node().name();
    }
    if (const auto impact = m_impacts.find(alert.rule); impact != m_impacts.end()) {
        message.impact = impact->second.figures;
        message.impact_exact = impact->second.exact;
    }
    return message;
}

// A channel that was notified that an alert fires is also notified when it resolves, even during a silence.
void AlertEvaluator::notify(const events::Alert& alert, std::vector<rules::ChannelKind> notify_via, bool traffic_stopped) {
    channels::Message message = message_of(alert);
    message.traffic_stopped = traffic_stopped;
    if (alert.firing)
        return send_firing(m_firing[alert.rule] = Firing{std::move(message), std::move(notify_via), false, m_host.clock().now()});
    if (const auto fired = m_firing.extract(alert.rule)) {
        message.severity = fired.mapped().message.severity;  // Receivers match the two messages, and the rule may have changed.
        if (fired.mapped().silenced) notify_via.clear();
    }
    message.incident_continues = std::ranges::any_of(m_firing, [](const auto& other) { return affects_payments(other.first); });
    for (const rules::ChannelKind channel : m_notified.channels(alert.rule, alert.since_ns))
        if (std::ranges::find(notify_via, channel) == notify_via.end()) notify_via.push_back(channel);
    m_alert_notifier.dispatch(message, notify_via);
}

void AlertEvaluator::send_firing(Firing& firing) {
    const events::Alert& alert = firing.message.alert;
    const bool was_silenced = firing.silenced || m_notified.was_silenced(alert.rule);
    firing.silenced = rules::last_silence(active_silences(), alert.rule) != nullptr;
    if (was_silenced && !firing.silenced) {
        firing.message.severity = message_of(alert).severity;  // The rule may have changed during the silence.
        return m_alert_notifier.dispatch(firing.message, firing.notify_via);
    }

    const auto notified = m_notified.channels(alert.rule, alert.since_ns);
    auto due = firing.notify_via;
    std::erase_if(due,
                  [&](rules::ChannelKind channel) { return firing.silenced || std::ranges::find(notified, channel) != notified.end(); });
    m_alert_notifier.dispatch(firing.message, due);  // Without channels, this cancels the retries.
    m_alert_notifier.resume(firing.message, notified);
    if (!firing.silenced || was_silenced || notified.empty()) return;
    m_notified.mark_silenced(alert.rule);
    save_notified();
}

// Applies silences that have begun or ended, and channels that were added after an alert fired.
void AlertEvaluator::review_firing() {
    const auto silences = active_silences();
    for (auto& [name, firing] : m_firing) {
        if (std::exchange(firing.due_again, false)) {
            const bool reminder = firing.message.reminder;
            firing.message = message_of(firing.message.alert);
            firing.sent = m_host.clock().now();
            channels::Message again = firing.message;
            again.reminder = reminder;
            if (!firing.silenced) m_alert_notifier.dispatch(again, firing.notify_via);
        }
        const auto notify_via = m_gauges.contains(name) ? m_gauges.at(name).rule.notify_via : configured_channels();
        if (notify_via == firing.notify_via && firing.silenced == (rules::last_silence(silences, name) != nullptr)) continue;
        firing.notify_via = notify_via;
        send_firing(firing);
    }
}

void AlertEvaluator::mark_reminders() {
    constexpr auto reminder_interval = std::chrono::minutes(15);
    for (auto& [name, firing] : m_firing) {
        if (firing.message.severity != rules::Severity::critical || firing.silenced || firing.due_again) continue;
        if (m_host.clock().now() - firing.sent < reminder_interval) continue;
        const events::Alert& alert = firing.message.alert;
        const auto is_its = [&alert](const rules::Acknowledgement& one) {
            return (one.cause == alert.rule || one.cause == "rule." + alert.rule) && one.at_ns >= alert.since_ns;
        };
        if (std::ranges::none_of(m_book.acknowledgements, is_its)) firing.due_again = firing.message.reminder = true;
    }
}

// Reading the history can block on a stalled disk, which must not delay a notification. So it has a thread of its own.
std::map<std::string, AlertEvaluator::KnownImpact> AlertEvaluator::impacts_if_quick(std::vector<events::Alert> alerts) {
    std::erase_if(alerts, [](const events::Alert& alert) { return !affects_payments(alert.rule); });
    const bool is_blocked = m_impact_reading.valid() && m_impact_reading.wait_for(std::chrono::seconds(0)) != std::future_status::ready;
    if (alerts.empty() || is_blocked) return {};
    m_impact_reading = std::async(std::launch::async, [this, alerts = std::move(alerts)] { return read_impacts(alerts); });
    if (m_impact_reading.wait_for(impact_patience) != std::future_status::ready) return {};
    return m_impact_reading.get();
}

// The figures are those of the incident's report.
std::map<std::string, AlertEvaluator::KnownImpact> AlertEvaluator::read_impacts(const std::vector<events::Alert>& alerts) {
    const auto deadline = m_host.clock().now() + impact_patience;
    const auto given_up = [this, deadline] { return m_task.stopping() || m_host.clock().now() > deadline; };
    std::map<std::int64_t, KnownImpact> by_start;
    std::map<std::string, KnownImpact> impacts;
    for (const events::Alert& alert : alerts) {
        if (given_up()) break;
        const std::int64_t now_hlc = m_host.now_ns(), since_hlc = std::min(alert.since_ns, now_hlc);
        // The log does not have this alert yet, so the list may lack its incident.
        const auto listed = summarise_history(m_host, {{since_hlc - summary::incident_gap_ns, now_hlc}, true}, given_up);
        if (!listed) continue;
        const std::int64_t start = listed->incidents.empty() ? since_hlc : std::min(since_hlc, listed->incidents.front().from_hlc);
        if (!by_start.contains(start)) {
            const auto range = summarise_history(m_host, {summary::span_of({start, 0}, now_hlc)}, given_up);
            if (!range) continue;
            by_start[start] = {range->impact, range->complete_until.exact()};
        }
        impacts[alert.rule] = by_start[start];
    }
    return impacts;
}

// Runs before the transitions are logged, because logging waits while no node is up, which is when an operator is needed most.
void AlertEvaluator::notify_transitions() {
    std::unique_lock lock(m_mutex);
    mark_reminders();
    std::vector<events::Alert> due;
    for (const Turn& turn : m_turns)
        if (!turn.dispatched && !turn.notify_via.empty()) due.push_back(turn.alert);
    for (const auto& [name, firing] : m_firing)
        if (firing.due_again && !firing.notify_via.empty()) due.push_back(firing.message.alert);
    lock.unlock();
    auto impacts = impacts_if_quick(std::move(due));
    lock.lock();
    m_impacts = std::move(impacts);
    for (Turn& turn : m_turns) {
        if (std::exchange(turn.dispatched, true)) continue;
        if (!m_resumed) m_changed_early.insert(turn.alert.rule);
        notify(turn.alert, turn.notify_via, turn.traffic_stopped);
    }
    review_firing();
    m_impacts.clear();
}

void AlertEvaluator::arrived(const events::Alert& alert, rules::ChannelKind channel) {
    std::lock_guard lock(m_mutex);
    if (alert.firing)
        m_notified.heard(alert.rule, alert.since_ns, channel);
    else
        m_notified.heard_end(alert.rule, channel);
    if (const auto firing = m_firing.find(alert.rule); firing != m_firing.end() && firing->second.silenced)
        m_notified.mark_silenced(alert.rule);
    save_notified();
}

void AlertEvaluator::save_notified() {
    if (m_notified_path.empty()) return;
    m_keeper.run([this] {
        std::unique_lock lock(m_mutex);
        const std::string text = m_notified.written();
        lock.unlock();
        (void)m_host.save_progress(rules::notified_file, text);  // If this fails, a restart repeats the notification.
    });
}

}  // namespace indoubt::operators
