// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/metrics.h"

#include <map>
#include <set>
#include <string_view>

#include "base/metrics_page.h"
#include "events/notes.h"
#include "messaging/outbox/subscription_text.h"
#include "service/alerts/disk_use.h"
#include "service/alerts/open_payments.h"
#include "service/history/payment_history.h"
#include "service/host/request_counter.h"

namespace indoubt::operators {
namespace {

// Formats 5 as "0.005", independently of the locale.
std::string seconds_text(std::int64_t ms) {
    std::string text = base::decimal_text(ms, 3);
    while (text.ends_with('0')) text.pop_back();
    if (text.ends_with('.')) text.pop_back();
    return text;
}

using base::metric_label;
using Page = base::MetricsPage;

void tell_payments(Page& page, const rules::Totals& totals) {
    page.metric("indoubt_payments_total", "counter",
                "Finished payments by outcome. The refused outcome counts aborted payments and those rejected before they began.");
    page.value(metric_label("outcome", "committed"), totals.committed);
    page.value(metric_label("outcome", "refused"), totals.refused);
    page.metric("indoubt_payments_dismissed_total", "counter",
                "Payments whose heuristic damage was forgotten without compensation. They are neither committed nor refused.");
    page.value({}, totals.dismissed);
    page.metric("indoubt_refusals_total", "counter",
                "Aborted and rejected payments by reason. Rejected payments never reached a coordinator.");
    // Every reason starts at zero, because Prometheus cannot see the increase of a counter that did not exist.
    std::map<std::string_view, std::uint64_t> reasons;
    for (int number = 0; number < events::refusal_kinds; ++number) {
        const auto refusal = static_cast<events::Refusal>(number);
        const auto counted = totals.refusals.find(refusal);
        const std::string_view word = events::word(refusal);
        reasons[number == 0 || word == "unknown" ? "other" : word] += counted == totals.refusals.end() ? 0 : counted->second;
    }
    for (const auto& [reason, count] : reasons) page.value(metric_label("reason", reason), count);
    page.value(metric_label("reason", "turned away"), totals.turned_away);
    page.metric("indoubt_payment_seconds", "histogram",
                "Duration of committed payments, from their start until all branches logged the commit.");
    std::uint64_t up_to = 0;
    for (std::size_t i = 0; i < totals.took.size(); ++i) {
        up_to += totals.took[i];
        page.value(metric_label("le", i < totals.steps_ms.size() ? seconds_text(totals.steps_ms[i]) : "+Inf"), up_to, "_bucket");
    }
    page.value({}, seconds_text(totals.took_ns / 1'000'000), "_sum");
    page.value({}, up_to, "_count");
}

void add_request_metrics(Page& page, const RequestCounter::Totals& totals) {
    std::map<std::string, std::uint64_t> reasons;
    for (const std::string& code : rules::request_failure_codes()) reasons[code] = 0;
    std::uint64_t failed = 0;
    for (const auto& [why, count] : totals.failed) {
        reasons[why.code()] += count;
        failed += count;
    }
    page.metric("indoubt_requests_total", "counter", "Answers to authenticated payment requests, by outcome.");
    page.value(metric_label("outcome", "succeeded"), totals.succeeded);
    page.value(metric_label("outcome", "failed"), failed);
    page.metric("indoubt_request_failures_total", "counter", "Unsuccessful answers to authenticated payment requests, by reason.");
    for (const auto& [code, count] : reasons) page.value(metric_label("reason", code), count);
    page.metric("indoubt_http_connections_refused_total", "counter", "Connections to the HTTP API that were refused at its limit.");
    page.value({}, totals.connections_refused);
}

// A sum of holds is not negative, but can exceed 64 bits.
std::string wide_digits(base::WideSum sum) { return (sum < 10 ? "" : wide_digits(sum / 10)) + static_cast<char>('0' + sum % 10); }

void add_open_payment_metrics(Page& page, const OpenPaymentFigures& open) {
    page.metric("indoubt_oldest_open_payment_age_seconds", "gauge",
                "Age of the oldest unfinished payment, or 0. While a node is down or unreachable, a lower bound or NaN.");
    page.value({}, open.oldest_age_ns ? seconds_text(*open.oldest_age_ns / 1'000'000) : "NaN");
    page.metric("indoubt_money_on_hold_minor_units", "gauge",
                "Money that unfinished payments have on hold, in minor units such as cents. NaN if the node is down or unreachable.");
    for (const auto& [key, minor] : open.on_hold_minor)
        page.value(metric_label("node", key.first.name()) + "," + metric_label("currency", key.second.code()),
                   minor ? wide_digits(*minor) : "NaN");
}

void add_disk_metrics(Page& page, const Host& host) {
    const std::filesystem::path directory = host.facts().data_directory;
    // A gateway has a folder in the data directory of its host, whose nodes fill the same disk.
    const bool nested = !host.hosts().empty() && directory.filename() == "gateway";
    const DiskUse disk = measure_disk_use(nested ? directory.parent_path() : directory);
    page.gauge("indoubt_data_directory_bytes", "Disk space that this daemon's data directory uses.", disk.directory_bytes);
    page.gauge("indoubt_disk_available_bytes", "Space that is available on the file system of the data directory.", disk.available_bytes);
    page.gauge("indoubt_disk_size_bytes", "Size of the file system of the data directory.", disk.size_bytes);
}

void add_node_figures(Page& page, const std::vector<view::NodeRow>& rows, const std::vector<NodeFacts>& nodes) {
    const auto seconds = [](std::int64_t ns) { return ns == 0 ? "NaN" : base::decimal_text(ns / 1000, 6); };
    page.metric("indoubt_node_vote_seconds", "gauge", "Time from the start of recent payments until the node's vote arrived, or NaN.");
    for (const auto& row : rows)
        if (!row.coordinator) page.value(metric_label("node", row.node.name()), seconds(row.vote_ns));
    page.metric("indoubt_node_sync_seconds", "gauge", "Median duration of the node's recent disk syncs, or NaN.");
    for (const auto& row : rows) page.value(metric_label("node", row.node.name()), seconds(row.sync_ns()));
    page.metric("indoubt_node_disk_available_bytes", "gauge", "Space that is available on the node's disk, or NaN.");
    for (const auto& node : nodes)
        page.value(metric_label("node", node.node.name()),
                   node.disk.size_bytes == 0 || node.unreachable_since_ns != 0 ? "NaN" : std::to_string(node.disk.free_bytes));
}

void add_history_metrics(Page& page, Host& host) {
    const auto lag_ns = host.history().lag_ns();
    page.metric("indoubt_history_lag_seconds", "gauge",
                "Age of the oldest log record that the payment history lacks. NaN if it is unknown.");
    page.value({}, lag_ns ? seconds_text(*lag_ns / 1'000'000) : "NaN");
}

void add_subscription_metrics(Page& page, const std::vector<outbox::Subscription>& list) {
    if (list.empty()) return;
    page.metric("indoubt_subscription_lag_seconds", "gauge", "Age of the oldest unacknowledged event. NaN if it is unknown.");
    for (const auto& one : list)
        page.value(metric_label("subscription", one.name), outbox::lag_unknown(one) ? "NaN" : seconds_text(one.lag_ns / 1'000'000));
    page.metric("indoubt_subscription_records_behind", "gauge",
                "Log records from the oldest unacknowledged event on. NaN if it is unknown.");
    for (const auto& one : list)
        page.value(metric_label("subscription", one.name), outbox::lag_unknown(one) ? "NaN" : std::to_string(one.records_behind));
    page.metric("indoubt_subscription_state", "gauge", "1 for the current state of each subscription.");
    for (const auto& one : list)
        page.value(metric_label("subscription", one.name) + "," + metric_label("state", outbox::state_name(one.state)), 1U);
}

// Only the daemon that evaluates the alerts has these. A standby's NaN would make the sum over all gateways NaN, which exceeds no
// threshold.
void add_evaluated_alerts(Page& page, const std::set<std::string>& alerts, AlertEvaluator& evaluator) {
    std::map<std::string, rules::Severity> severities;
    for (const rules::BuiltInRule& rule : rules::built_in_rules()) severities[rule.name()] = rule.severity;
    if (const auto list = evaluator.list())
        for (const auto& one : list->rules) severities[one.rule.name] = one.rule.severity;
    page.metric("indoubt_alert_info", "gauge", "1 for each alert rule that is firing, with its severity.");
    for (const auto& name : alerts) {
        const rules::Severity severity = severities.try_emplace(name, rules::Severity::warning).first->second;
        page.value(metric_label("rule", name) + "," + metric_label("severity", rules::word(severity)), 1U);
    }
    page.gauge("indoubt_alerts", "Number of alert rules that are firing. Absent unless this daemon evaluates them.", alerts.size());
}

}  // namespace

std::string metrics_text(Host& host, const rules::Totals& totals, const LagMonitor* lag, AlertEvaluator* evaluator) {
    Hub& hub = host.hub();
    hub.refresh();
    const std::int64_t now = hub.watermark();
    const auto nodes = host.nodes();
    OpenPaymentFigures open;
    view::Counters counters;
    std::vector<view::NodeRow> rows;
    const auto built_in = evaluator ? evaluator->firing_built_in_rules() : std::nullopt;
    std::set<std::string> alerts = built_in.value_or(std::set<std::string>());
    hub.with_view([&](const view::View& view) {
        counters = view.counters(now);
        open = measure_open_payments(view, nodes, now);
        rows = view.nodes();
        for (const auto& row : view.alerts())
            if (const std::string& name = events::alert_of(*row.record->order)->rule; rules::built_in_name(name).subject.empty())
                alerts.insert(name);
    });
    Page page;
    tell_payments(page, totals);
    add_request_metrics(page, host.requests().totals());
    page.gauge("indoubt_payments_open", "Payments that have not finished.", counters.open);
    page.gauge("indoubt_payments_in_doubt", "Payments with a branch that voted YES and has not received the decision.", counters.in_doubt);
    page.gauge("indoubt_payments_stuck", "Payments that are blocked, or have been open for more than two seconds.", counters.stuck);
    page.gauge("indoubt_payments_blocked", "In-doubt payments whose outcome no reachable node knows.", counters.blocked);
    page.gauge("indoubt_payments_damaged", "Payments with a forced outcome that contradicts the decision.", counters.damage);
    add_open_payment_metrics(page, open);
    add_disk_metrics(page, host);
    add_history_metrics(page, host);
    page.metric("indoubt_node_up", "gauge", "Whether the node is up (1) or not (0).");
    for (const auto& node : nodes) page.value(metric_label("node", node.node.name()), node.state == "up" ? 1U : 0U);
    if (!host.hosts().empty()) {
        page.metric("indoubt_node_unreachable", "gauge", "1 if this gateway cannot reach the node, which may still be running.");
        for (const auto& node : nodes) page.value(metric_label("node", node.node.name()), node.state == "unreachable" ? 1U : 0U);
    }
    const events::ClusterShape shape = host.facts().shape;
    const auto external = [&](const view::NodeRow& row) { return shape.has_external_accounts(row.node); };
    if (std::ranges::any_of(rows, external))
        page.metric("indoubt_external_accounts_unavailable", "gauge",
                    "1 if the participant reports that it cannot use its external accounts.");
    for (const auto& row : rows)
        if (external(row)) page.value(metric_label("node", row.node.name()), row.accounts_problem.empty() ? 0U : 1U);
    page.metric("indoubt_log_syncs_total", "counter", "Number of times the node's log was synced to disk.");
    for (const auto& row : rows) page.value(metric_label("node", row.node.name()), row.syncs);
    add_node_figures(page, rows, nodes);
    page.metric("indoubt_alert", "gauge", "1 for each alert rule that is firing.");
    for (const auto& name : alerts) page.value(metric_label("rule", name), 1U);
    if (evaluator && built_in) add_evaluated_alerts(page, alerts, *evaluator);
    if (const auto list = lag ? lag->latest() : std::nullopt; list && list->ok()) add_subscription_metrics(page, **list);
    return page.take() + host.own_metrics();
}

}  // namespace indoubt::operators
