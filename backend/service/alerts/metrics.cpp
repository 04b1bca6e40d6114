// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/metrics.h"

#include <string_view>

#include "events/notes.h"
#include "outbox/subscription_text.h"

namespace indoubt::operators {
namespace {

// "0.005" of 5: a decimal that no locale turns into another.
std::string seconds_text(std::int64_t ms) {
    std::string text = base::decimal_text(ms, 3);
    while (text.ends_with('0')) text.pop_back();
    if (text.ends_with('.')) text.pop_back();
    return text;
}

std::string label(std::string_view name, std::string_view value) {
    std::string text = std::string(name) + "=\"";
    for (const char c : value) {
        if (c == '\\' || c == '"') text += '\\';
        if (c == '\n')
            text += "\\n";
        else
            text += c;
    }
    return text + '"';
}

class Page {
  public:
    void metric(std::string_view name, std::string_view type, std::string_view help) {
        m_name = name;
        m_text += "# HELP " + m_name + " " + std::string(help) + "\n# TYPE " + m_name + " " + std::string(type) + "\n";
    }
    void value(const std::string& labels, const std::string& value, std::string_view part = {}) {
        m_text += m_name + std::string(part) + (labels.empty() ? "" : "{" + labels + "}") + " " + value + "\n";
    }
    void value(const std::string& labels, std::uint64_t count, std::string_view part = {}) { value(labels, std::to_string(count), part); }
    void gauge(std::string_view name, std::string_view help, std::uint64_t count) {
        metric(name, "gauge", help);
        value({}, count);
    }
    std::string take() { return std::move(m_text); }

  private:
    std::string m_name, m_text;
};

void tell_payments(Page& page, const rules::Totals& totals) {
    page.metric("indoubt_payments_total", "counter",
                "Finished payments by outcome. The refused outcome counts aborted payments and those rejected before they began.");
    page.value(label("outcome", "committed"), totals.committed);
    page.value(label("outcome", "refused"), totals.refused);
    page.metric("indoubt_refusals_total", "counter",
                "Aborted and rejected payments by reason. Rejected payments never reached a coordinator.");
    for (const auto& [refusal, count] : totals.refusals)
        page.value(label("reason", refusal == events::Refusal::none ? "other" : events::word(refusal)), count);
    if (totals.turned_away != 0) page.value(label("reason", "turned away"), totals.turned_away);
    page.metric("indoubt_payment_seconds", "histogram",
                "Duration of committed payments, from their start until all branches logged the commit.");
    std::uint64_t up_to = 0;
    for (std::size_t i = 0; i < totals.took.size(); ++i) {
        up_to += totals.took[i];
        page.value(label("le", i < totals.steps_ms.size() ? seconds_text(totals.steps_ms[i]) : "+Inf"), up_to, "_bucket");
    }
    page.value({}, seconds_text(totals.took_ns / 1'000'000), "_sum");
    page.value({}, up_to, "_count");
}

void add_subscription_metrics(Page& page, const std::vector<outbox::Subscription>& list) {
    if (list.empty()) return;
    page.metric("indoubt_subscription_lag_seconds", "gauge", "Age of the oldest unacknowledged event. NaN if it is unknown.");
    for (const auto& one : list)
        page.value(label("subscription", one.name), outbox::lag_unknown(one) ? "NaN" : seconds_text(one.lag_ns / 1'000'000));
    page.metric("indoubt_subscription_records_behind", "gauge",
                "Log records from the oldest unacknowledged event on. NaN if it is unknown.");
    for (const auto& one : list)
        page.value(label("subscription", one.name), outbox::lag_unknown(one) ? "NaN" : std::to_string(one.records_behind));
    page.metric("indoubt_subscription_state", "gauge", "1 for the current state of each subscription.");
    for (const auto& one : list) page.value(label("subscription", one.name) + "," + label("state", outbox::state_name(one.state)), 1U);
}

}  // namespace

std::string metrics_text(Host& host, const rules::Totals& totals, const LagMonitor* lag) {
    Hub& hub = host.hub();
    hub.catch_up();
    const std::int64_t now = hub.watermark();
    view::Counters counters;
    std::vector<view::NodeRow> rows;
    std::vector<std::string> alerts;
    hub.with_view([&](const view::View& view) {
        counters = view.counters(now);
        rows = view.nodes();
        for (const auto& row : view.alerts()) alerts.push_back(events::alert_of(*row.record->order)->rule);
    });
    Page page;
    tell_payments(page, totals);
    page.gauge("indoubt_payments_open", "Payments that have not finished.", counters.open);
    page.gauge("indoubt_payments_in_doubt", "Payments with a branch that voted YES and has not received the decision.", counters.in_doubt);
    page.gauge("indoubt_payments_stuck", "Payments that have been in doubt for more than two seconds.", counters.stuck);
    page.gauge("indoubt_payments_blocked", "In-doubt payments whose outcome no reachable node knows.", counters.blocked);
    page.gauge("indoubt_payments_damaged", "Payments with a forced outcome that contradicts the decision.", counters.damage);
    page.metric("indoubt_node_up", "gauge", "Whether the node is up (1) or not (0).");
    const auto nodes = host.nodes();
    for (const auto& node : nodes) page.value(label("node", node.node.name()), node.state == "up" ? 1U : 0U);
    if (!host.hosts().empty()) {
        page.metric("indoubt_node_unreachable", "gauge", "1 if this gateway cannot reach the node, which may still be running.");
        for (const auto& node : nodes) page.value(label("node", node.node.name()), node.state == "unreachable" ? 1U : 0U);
    }
    const events::ClusterShape shape = host.facts().shape;
    const auto external = [&](const view::NodeRow& row) { return shape.has_external_accounts(row.node); };
    if (std::ranges::any_of(rows, external))
        page.metric("indoubt_external_accounts_unavailable", "gauge",
                    "1 if the participant reports that it cannot use its external accounts.");
    for (const auto& row : rows)
        if (external(row)) page.value(label("node", row.node.name()), row.accounts_problem.empty() ? 0U : 1U);
    page.metric("indoubt_log_syncs_total", "counter", "Number of times the node's log was synced to disk.");
    for (const auto& row : rows) page.value(label("node", row.node.name()), row.syncs);
    page.metric("indoubt_alert", "gauge", "1 for each alert rule that is firing.");
    for (const auto& name : alerts) page.value(label("rule", name), 1U);
    page.gauge("indoubt_alerts", "Number of alert rules that are firing.", alerts.size());
    if (const auto list = lag ? lag->latest() : std::nullopt; list && list->ok()) add_subscription_metrics(page, **list);
    return page.take() + host.own_metrics();
}

}  // namespace indoubt::operators
