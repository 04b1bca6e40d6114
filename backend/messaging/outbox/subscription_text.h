// SPDX-License-Identifier: GPL-3.0-or-later
// How the command line, the console and the metrics present a subscription.
#pragma once
#include <cstdint>
#include <string_view>

#include "base/duration_text.h"
#include "messaging/outbox/subscription.h"

namespace indoubt::outbox {

inline constexpr std::int64_t lag_alert_ns = 60'000'000'000;  // A greater lag fires an alert.

// Programs read these words.
inline std::string_view state_name(SubscriptionState state) {
    switch (state) {
        case SubscriptionState::disconnected:
            return translatable("disconnected");
        case SubscriptionState::connected:
            return translatable("connected");
        case SubscriptionState::failing:
            return translatable("failing");
        case SubscriptionState::paused:
            return translatable("paused");
        case SubscriptionState::blocked:
            return translatable("blocked");
        case SubscriptionState::unknown:
            break;
    }
    return translatable("unknown");
}

inline Text data_text(const Subscription& subscription) {
    if (!subscription.application.empty()) return msg("application %1", subscription.application);
    const Text data = subscription.full ? msg("full") : msg("masked");
    return subscription.partition_by_payment ? msg("%1, by payment", data) : data;
}

inline Text blocking_text(const BlockingEvent& event) {
    const Text name = event.subject.empty() ? msg("event %1", event.id) : msg("event %1 of payment %2", event.id, event.subject);
    return event.http_status == 0 ? msg("%1 (attempt %2 was not confirmed)", name, event.attempts)
                                  : msg("%1 (HTTP status %2 at attempt %3)", name, event.http_status, event.attempts);
}

// No waiting event was found, but a log that was not read may have one.
inline bool lag_unknown(const Subscription& subscription) { return subscription.lag_ns == 0 && !subscription.unread_nodes.empty(); }

inline Text lag_text(const Subscription& subscription) {
    if (lag_unknown(subscription)) return msg("unknown");
    const Text lag = base::duration_text(subscription.lag_ns);
    return subscription.unread_nodes.empty() ? lag : msg("at least %1", lag);
}

}  // namespace indoubt::outbox
