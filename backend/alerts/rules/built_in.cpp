// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/built_in.h"

#include <array>

#include "base/shell_command.h"
#include "events/clock_gap.h"
#include "view/fold/causes/causes.h"
#include "view/fold/causes/majority.h"

namespace indoubt::rules {

std::span<const BuiltInRule> built_in_rules() {
    using namespace std::chrono_literals;
    using enum Severity;
    using enum Effect;
    static const auto all = std::to_array<BuiltInRule>({
        {"damage", critical, 0s, none, translatable("a forced outcome contradicts the decision")},
        {"node-down", critical, 5s, outage, translatable("a node is down")},
        {"node-unreachable", critical, 10s, outage, translatable("a node is unreachable")},
        {"node-suspended", warning, 10s, outage, translatable("a node is suspended")},
        {checks::flapping, critical, 0s, interrupts, translatable("a node has failed three times in quick succession")},
        {"external-accounts", critical, 5s, outage, translatable("a bank cannot use its external accounts")},
        {checks::drain, warning, 2s, none, translatable("a node is drained, restarting or joining")},
        {checks::drain_overdue, critical, 0s, interrupts, translatable("payments are rejected because a bank is still drained")},
        {checks::cluster_change, warning, 60s, none, translatable("a change of the cluster file waits for a host")},
        {"cut-link", warning, 5s, outage, translatable("payments wait for a link that is cut")},
        {"no-answer", warning, 5s, interrupts, translatable("a node is slow or does not respond")},
        {"held-message", warning, 10s, interrupts, translatable("payments wait for a held message")},
        {"lock-wait", warning, 30s, interrupts, translatable("payments wait for locks")},
        {"lost-records", critical, 5s, interrupts, translatable("payments are in doubt because records are lost")},
        {"not-known", warning, 15s, interrupts, translatable("payments are slow, and no node stands out")},
        {"heuristic", warning, 600s, none, translatable("a forced outcome has not been reviewed")},
        {checks::failing_commits, critical, 5s, interrupts, translatable("the share of failed requests has reached the threshold")},
        {checks::insufficient_funds, warning, 5s, none,
         translatable("a lack of funds has brought the share of failed requests to the threshold")},
        {checks::no_primary, critical, 10s, interrupts, translatable("no gateway is the primary")},
        {checks::etcd, critical, 5s, interrupts, translatable("a host cannot use etcd")},
        {checks::etcd_member, warning, 15s, none, translatable("an etcd member is unhealthy")},
        {checks::host, warning, 10s, none, translatable("a host is unreachable or cannot run its nodes")},
        {checks::link, critical, 10s, interrupts, translatable("two running nodes cannot connect")},
        {checks::clock, warning, 10s, none, translatable("a host's clock differs by more than 1 s")},
        {checks::logs_ahead, warning, 0s, none, translatable("the logs are over a day ahead of the machine's clock")},
        {checks::certificate, warning, 0s, none, translatable("a certificate expires within 30 days")},
        {checks::mirror_lag, warning, 30s, none, translatable("the gateway lacks over 10,000 records of a host")},
        {checks::disk_full, critical, 0s, interrupts, translatable("less than the reserve is free on a disk")},
        {checks::disk_stall, critical, 0s, interrupts, translatable("the disk has not completed a write for 5 s")},
        {checks::disk_space, warning, 10s, none, translatable("a disk will reach its reserve soon")},
        {checks::history_lag, warning, 10s, none, translatable("the payment history is over 10 s behind")},
        {checks::history_unwritable, warning, 5s, none, translatable("a file of the history cannot be written")},
        {checks::risk_history, warning, 0s, none, translatable("payments are held because the risk rules lack history")},
        {checks::recovery, critical, 0s, none, translatable("something is unproved after a loss or a restore")},
        {checks::unverified_tls, warning, 0s, none, translatable("an address reaches another machine without verified TLS")},
        {checks::accepted_loss, critical, 0s, none, translatable("the daemon's option --accept-loss has accepted a loss of records")},
        {checks::settlement, critical, 10s, none, translatable("settlement in a currency is stopped or keeps failing")},
        {checks::notifications, warning, 10s, none, translatable("a notification cannot be delivered")},
    });
    return all;
}

Text BuiltInRule::condition() const {
    return delay.count() == 0 ? base::term(problem) : msg("%1, for %2 s", base::term(problem), delay.count());
}

bool BuiltInRule::is_cause() const { return view::cause_kind(word).has_value(); }

base::NodeId BuiltInName::node() const {
    if (!rule || subject.empty() || (!rule->is_cause() && rule->word != checks::link && rule->word != checks::flapping)) return {};
    const auto parsed = base::NodeId::parse(subject.substr(0, subject.find('.')));
    return parsed ? *parsed : base::NodeId();
}

std::vector<base::NodeId> BuiltInName::nodes() const {
    if (node().empty()) return {};
    const auto dot = subject.find('.');
    const auto peer = base::NodeId::parse(dot == std::string::npos ? std::string() : subject.substr(dot + 1));
    return peer ? std::vector{node(), *peer} : std::vector{node()};
}

BuiltInName built_in_name(std::string_view name) {
    const auto dot = name.find('.');
    for (const BuiltInRule& rule : built_in_rules()) {
        if (name.substr(0, dot) != rule.word) continue;
        if (dot == std::string_view::npos) return {&rule};
        const BuiltInName found{&rule, std::string(name.substr(dot + 1))};
        if (rule.is_cause() ? !found.node().empty() : !found.subject.empty()) return found;
    }
    return {};
}

base::NodeId drained_node(std::string_view alert) {
    const BuiltInName name = built_in_name(alert);
    if (!name.rule || (name.rule->word != checks::drain && name.rule->word != checks::drain_overdue)) return {};
    const auto node = base::NodeId::parse(name.subject);
    return node ? *node : base::NodeId();
}

std::string alert_name(const view::Cause& cause) { return cause.kind == view::Cause::Kind::rule ? cause.rule : cause.place(); }

Severity severity_of(const view::Cause& cause) {
    if (cause.over()) return Severity::info;
    const BuiltInName name = built_in_name(alert_name(cause));
    if (name.subject.empty() || cause.repaired_hlc != 0) return Severity::warning;
    if (view::is_etcd(cause.node)) return Severity::critical;
    // Payments that a slow node or a busy account delays still finish.
    const bool blocks =
        !cause.payments.empty() && name.rule->effect != Effect::none && !cause.late && cause.kind != view::Cause::Kind::lock_wait;
    return blocks ? Severity::critical : name.rule->severity;
}

bool only_warns(const view::Cause& cause) {
    const BuiltInName name = built_in_name(cause.rule);
    return !name.subject.empty() && (name.rule->word == checks::insufficient_funds || name.rule->word == checks::drain);
}

Text traffic_stopped_text() { return msg("traffic has stopped or is too low to judge, so the problem may persist"); }

Text next_step_of(std::string_view alert) {
    const BuiltInName name = built_in_name(alert);
    if (name.subject.empty() || name.rule->is_cause()) return {};
    const std::string_view rule = name.rule->word;
    if (rule == checks::disk_full || rule == checks::disk_space) return msg("free some space, or enlarge the disk");
    if (rule == checks::drain || rule == checks::drain_overdue)
        return msg("after a drain, resume the bank on the cluster map or with `%1`",
                   base::command_text("indoubtctl node resume {}", name.subject));
    if (rule == checks::disk_stall) return msg("check the disk");
    if (rule == checks::recovery) return msg("open the review, or run `indoubtctl recovery show`");
    if (rule == checks::settlement) return msg("open the positions, or run `indoubtctl settle positions`");
    if (rule == checks::certificate) return msg("run `indoubtctl cluster renew`");
    if (rule == checks::clock) return msg("synchronize the clocks");
    if (rule == checks::logs_ahead) return events::ClockCheck::lead_advice();
    if (rule == checks::notifications) return msg("check the channel with `indoubtctl channel test`");
    if (rule == checks::history_lag) return msg("check the daemon's log and its disk");
    if (rule == checks::history_unwritable) return msg("check the file, its permissions and the free space");
    if (rule == checks::accepted_loss)
        return msg("remove the option, run `indoubtctl log verify`, and then `%1`",
                   base::command_text("indoubtctl alerts --acknowledge {} --reason TEXT", std::string(alert)));
    if (rule == checks::risk_history) return msg("restore the missing host or log, or review the held payments");
    if (rule == checks::failing_commits) return msg("look at the payments of its most frequent reason");
    if (rule == checks::insufficient_funds) return msg("check the balances of the payers");
    if (rule == checks::flapping) return msg("find out why the node keeps failing");
    if (rule == checks::no_primary) return msg("start the primary's host, or restore etcd, or take over");
    return msg("run `indoubtctl cluster check`");
}

}  // namespace indoubt::rules
