// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/subscription_alerts.h"

#include <utility>

#include "events/alert_names.h"
#include "messaging/outbox/subscription_text.h"

namespace indoubt::operators {
namespace {

// A publisher's error is omitted, because it would stay in the log and be sent to the notification channels.
Text lag_alert_text(const outbox::Subscription& subscription) {
    const Text lag = outbox::lag_text(subscription);
    if (!subscription.blocking_event.id.empty())
        return msg("the lag is %1, and delivery waits for %2", lag, outbox::blocking_text(subscription.blocking_event));
    if (subscription.state == outbox::SubscriptionState::disconnected) return msg("the lag is %1, and no publisher is connected", lag);
    if (subscription.state == outbox::SubscriptionState::failing) return msg("the lag is %1, and the publisher has reported an error", lag);
    return msg("the lag is %1, although a publisher is connected", lag);
}

Text blocked_alert_text(const outbox::Subscription& subscription) {
    if (subscription.blocked_by == outbox::BlockedBy::position) return msg("the feed cannot continue from the stored position");
    if (subscription.blocked_by == outbox::BlockedBy::removed_application || subscription.blocking_event.id.empty())
        return subscription.last_error;  // The service has written it.
    return msg("delivery has stopped at %1 until the subscription is resumed", outbox::blocking_text(subscription.blocking_event));
}

}  // namespace

std::vector<events::Alert> SubscriptionAlerts::update(const SubscriptionList& list, std::int64_t now_ns) {
    std::vector<events::Alert> changes;
    // When another event blocks, the alert must stop naming the first. One that fails only briefly does not count.
    const auto fire = [&](const std::string& rule, const Text& why, const outbox::BlockingEvent& event = {}) {
        constexpr std::uint32_t lasting_attempts = 5;
        const auto [firing, is_new] = m_firing.try_emplace(rule, now_ns);
        if (!is_new && (event.attempts < lasting_attempts || m_named[rule] == event.id)) return;
        m_named[rule] = event.id;
        changes.push_back({rule, firing->second, true, why});
    };
    const auto resolve = [&](const std::string& rule, const Text& why) {
        m_named.erase(rule);
        if (const auto firing = m_firing.extract(rule)) changes.push_back({rule, firing.mapped(), false, why});
    };

    const std::string file_rule = events::subscription_alert_rule("*");
    if (!list) {
        fire(file_rule, msg("%1 is unreadable, so no events are published", subscriptions::file_name));
        return changes;
    }
    resolve(file_rule, msg("the file is readable again"));

    const auto before = std::exchange(m_active, {});
    for (const outbox::Subscription& subscription : *list) {
        if (subscription.state == outbox::SubscriptionState::paused) continue;
        const std::string rule = events::subscription_alert_rule(subscription.name);
        const std::int64_t active_ns = m_active[rule] = before.contains(rule) ? before.at(rule) : now_ns;
        // A subscription that begins in the past lags at once, so its publisher gets time to start.
        const bool starting = now_ns - active_ns < outbox::lag_alert_ns;
        if (subscription.state == outbox::SubscriptionState::blocked)
            fire(rule, blocked_alert_text(subscription), subscription.blocking_event);
        else if (subscription.lag_ns > outbox::lag_alert_ns && !starting)
            fire(rule, lag_alert_text(subscription), subscription.blocking_event);
        else if (subscription.lag_ns <= outbox::lag_alert_ns / 2 && subscription.unread_nodes.empty())
            resolve(rule, msg("the lag has fallen to %1", outbox::lag_text(subscription)));
    }
    for (const auto& [rule, since_ns] : std::map(m_firing))
        if (!m_active.contains(rule)) resolve(rule, msg("the subscription was paused or removed"));
    return changes;
}

}  // namespace indoubt::operators
