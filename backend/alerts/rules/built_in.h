// SPDX-License-Identifier: GPL-3.0-or-later
// The rules that every cluster has. Each fires one alert per subject, such as "node-down.B" or "etcd.cluster".
#pragma once
#include <chrono>
#include <span>
#include <string>
#include <string_view>

#include "alerts/rules/severity.h"
#include "events/alert_names.h"
#include "view/fold/rows.h"

namespace indoubt::rules {

// The rules that are not named after a kind of cause (view::word).
namespace checks {
inline constexpr std::string_view no_primary = "no-primary", host = "host", link = "link", etcd = "etcd", etcd_member = "etcd-member",
                                  clock = "clock", certificate = "certificate", mirror_lag = "mirror-lag", disk_full = "disk-full",
                                  disk_space = "disk-space", failing_commits = "failing-commits", history_lag = "history-lag",
                                  notifications = "notifications", risk_history = "risk-history", flapping = "flapping",
                                  disk_stall = "disk-stall", recovery = "recovery", settlement = events::settlement_alert_word;
inline constexpr std::string_view insufficient_funds = "insufficient-funds";
inline constexpr std::string_view accepted_loss = "accepted-loss", history_unwritable = "history-unwritable";
inline constexpr std::string_view logs_ahead = "logs-ahead", unverified_tls = "unverified-tls";
inline constexpr std::string_view drain = "drain", drain_overdue = "drain-overdue", cluster_change = "cluster-change";
}  // namespace checks
inline constexpr const char* whole_cluster = "cluster";  // the subject of a rule that has no other

enum class Effect : std::uint8_t {
    outage,      // an incident that the journal records
    interrupts,  // an incident that only its alert records
    none,        // payments go on
};

struct BuiltInRule {
    std::string_view word;
    Severity severity;           // the least; see severity_of()
    std::chrono::seconds delay;  // A shorter problem, such as a restart, sends no notification.
    Effect effect;
    const char* problem;  // translatable

    std::string name() const { return std::string(word); }
    Text condition() const;
    bool is_cause() const;
};
std::span<const BuiltInRule> built_in_rules();

struct BuiltInName {
    const BuiltInRule* rule = nullptr;        // null: the name is not built in
    std::string subject = {};                 // empty: it names the whole rule
    std::vector<base::NodeId> nodes() const;  // both ends of a link
    base::NodeId node() const;                // the first node of the subject; empty if the rule is not about nodes
};
BuiltInName built_in_name(std::string_view name);

base::NodeId drained_node(std::string_view alert);  // empty unless the alert is about a drain

// The name by which operators acknowledge or silence the alert of a cause.
std::string alert_name(const view::Cause& cause);
// Critical if the cause stops payments. It does not know the severities of users' rules.
Severity severity_of(const view::Cause& cause);
// What an operator should do about an alert that has no payments. Empty for other alerts.
Text next_step_of(std::string_view alert);
// Whether the cause is no fault of the cluster, so that a health check still passes.
bool only_warns(const view::Cause& cause);
Text traffic_stopped_text();  // for an alert that ends without evidence of a recovery

}  // namespace indoubt::rules
