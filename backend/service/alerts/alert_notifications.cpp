// SPDX-License-Identifier: GPL-3.0-or-later
// The part of AlertEvaluator that decides which channels are notified, and when.
#include <algorithm>

#include "service/alerts/alert_evaluator.h"

namespace indoubt::operators {

channels::Message AlertEvaluator::message_of(const events::Alert& alert) const {
    channels::Message message{alert, m_host.facts().shape.name};
    if (const auto kept = m_gauges.find(alert.rule); kept != m_gauges.end()) {
        message.severity = kept->second.rule.severity;
    } else if (const auto name = rules::built_in_name(alert.rule); !name.subject.empty()) {
        message.severity = m_built_in.severity_of(alert.rule);
        message.cause = name.rule->name();
        message.node = name.node().empty() ? "" : name.node().name();
    }
    return message;
}

// A channel that was notified that an alert fires is also notified when it resolves, even during a silence.
void AlertEvaluator::notify(const events::Alert& alert, std::vector<rules::ChannelKind> notify_via) {
    channels::Message message = message_of(alert);
    if (alert.firing) return send_firing(m_firing[alert.rule] = Firing{std::move(message), std::move(notify_via)});
    if (const auto fired = m_firing.extract(alert.rule)) {
        message.severity = fired.mapped().message.severity;  // Receivers match the two messages, and the rule may have changed.
        if (fired.mapped().silenced) notify_via.clear();
    }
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
        const auto notify_via = m_gauges.contains(name) ? m_gauges.at(name).rule.notify_via : configured_channels();
        if (notify_via == firing.notify_via && firing.silenced == (rules::last_silence(silences, name) != nullptr)) continue;
        firing.notify_via = notify_via;
        send_firing(firing);
    }
}

// Runs before the transitions are logged, because logging waits while no node is up, which is when an operator is needed most.
void AlertEvaluator::notify_transitions() {
    std::lock_guard lock(m_mutex);
    for (Turn& turn : m_turns) {
        if (std::exchange(turn.dispatched, true)) continue;
        if (!m_resumed) m_changed_early.insert(turn.alert.rule);
        notify(turn.alert, turn.notify_via);
    }
    review_firing();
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
