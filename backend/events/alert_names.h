// SPDX-License-Identifier: GPL-3.0-or-later
// The names of the built-in alerts. Logs contain them, so they must not change.
#pragma once
#include <string>
#include <string_view>

#include "base/text.h"
#include "events/note_facts.h"

namespace indoubt::events {

inline const std::string schedule_alert_rule = translatable("Scheduled payments failed");  // a scheduled payment has finally failed
inline const std::string arrears_alert_rule = translatable("Loans in arrears");            // an instalment is overdue
inline const std::string approval_alert_rule = "Approval requested";                       // only notified, and never logged
inline const std::string test_alert_rule = translatable("Test of the window");             // a user tests whether notifications arrive

// Each currency has its own alert for a stop of its settlement.
inline constexpr std::string_view settlement_alert_word = "settlement-stopped";
inline std::string settlement_alert_rule(const std::string& currency) { return std::string(settlement_alert_word) + "." + currency; }

// Each subscription has its own alert for lag. Users cannot give a rule a name with this prefix.
inline constexpr std::string_view subscription_alert_prefix = "subscription/";
inline std::string subscription_alert_rule(const std::string& name) { return std::string(subscription_alert_prefix) + name; }
inline bool is_subscription_alert(std::string_view rule) { return rule.starts_with(subscription_alert_prefix); }

// The built-in alert about a cause is logged for the audit. It adds nothing to the cause, which the view derives itself.
inline std::string cause_alert_filter(const std::string& name) { return "cause:" + name; }
inline bool repeats_a_cause(const Alert& alert) { return alert.filter == cause_alert_filter(alert.rule); }

}  // namespace indoubt::events
