// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl status`: the cluster's name, its failed requests, its problems, the impact of the open incident, and each node's latencies
// and disk.
#include <limits>

#include "alerts/rules/findings.h"
#include "alerts/rules/request_window.h"
#include "base/duration_text.h"
#include "base/shell_command.h"
#include "base/wide_sum.h"
#include "cli/admin/alerts_command.h"
#include "cli/admin/summary_json.h"
#include "cli/common/render.h"
#include "client/api/call.h"
#include "client/api/sharing.h"
#include "client/report/incident.h"
#include "view/summary/incident_text.h"

namespace indoubt::cli {
namespace {

struct OpenIncident {
    summary::Incident incident;
    summary::RangeSummary range;
};

base::Result<std::optional<OpenIncident>> open_incident(client::OperatorClient& client) {
    const std::int64_t now = now_ns_of(client);
    const auto listed = client.summarise({{now, std::numeric_limits<std::int64_t>::max()}, true}, {});
    if (!listed) return listed.error();
    if (listed->incidents.empty() || listed->incidents.back().until_hlc != 0) return std::optional<OpenIncident>();
    auto range = client.summarise({summary::span_of(listed->incidents.back(), now)}, {});
    if (!range) return range.error();
    return std::optional(OpenIncident{listed->incidents.back(), std::move(*range)});
}

void print_requests(const rpcs::RequestHealth& health) {
    const std::string sums = join(health.failed_amounts, " + ", [](const base::Amount& one) { return base::total_text(one); });
    say("Payment API: {}{}.\n", rules::failed_share_text(health), sums.empty() ? "" : ", for " + sums);
    for (const rpcs::FailureReason& reason : health.reasons) {
        say("  {} {}\n", count_text(reason.requests), reason.text);
        if (!reason.filter.empty()) say("    {}\n", base::command_text("indoubtctl payment list --filter {}", reason.filter));
    }
    // An alert resolves before its failures have left the window.
    std::uint64_t since_failure = 0;
    for (const rpcs::RequestSecond& second : health.seconds) since_failure = second.failed > 0 ? 0 : since_failure + second.succeeded;
    if (health.level != rpcs::RequestLevel::normal && since_failure >= rpcs::RequestHealth::requests_min)
        say("The latest {} requests succeeded.\n", count_text(since_failure));
    if (health.connections_refused > 0) say("HTTP connections refused at the limit: {}.\n", count_text(health.connections_refused));
    say("\n");
}

Json requests_json(const rpcs::RequestHealth& health) {
    const auto reason_json = [](const rpcs::FailureReason& reason) {
        return Json{{"code", reason.code},
                    {"node", reason.node.empty() ? Json() : Json(reason.node.name())},
                    {"requests", reason.requests},
                    {"text", reason.text},
                    {"filter", nullable(reason.filter)}};
    };
    const auto amount_json = [](const base::Amount& amount) {
        return Json{{"amount_minor", total_json(amount.minor)}, {"currency", amount.currency.code()}};
    };
    const bool is_critical = health.level == rpcs::RequestLevel::critical;
    return {{"window_s", health.window_s},
            {"answered", health.answered},
            {"failed", health.failed},
            {"failed_amounts", list_of(health.failed_amounts, amount_json)},
            {"reasons", list_of(health.reasons, reason_json)},
            {"connections_refused", health.connections_refused},
            {"threshold_percent", health.threshold_percent},
            {"level", is_critical                                   ? "critical"
                      : health.level == rpcs::RequestLevel::warning ? "warning"
                                                                    : "normal"}};
}

void print_incident(const OpenIncident& open) {
    say("\nIncident since {}: {}\n", local_time(open.incident.from_hlc), report::causes_text(open.incident));
    Table table({{"IMPACT"}, {"PAYMENTS", Align::right}, {"AMOUNT", Align::right, 0}});
    for (const auto& row : report::impact_table(open.range, false).rows) table.row({row.at(0), row.at(1), row.at(2)});
    table.print();
    if (const Text requests = summary::requests_text(open.range.impact.requests); !requests.empty())
        say("In this incident, {}.\n", requests);
    if (!open.range.complete_until.exact()) say("These figures are lower bounds, because the history is incomplete.\n");
}

void print_nodes(const client::ClusterInfo& info) {
    const auto time = [](std::int64_t ns) { return ns == 0 ? std::string("-") : base::duration_text(ns).english(); };
    Table table({{"NODE"}, {"NAME"}, {"STATE"}, {"VOTE", Align::right}, {"SYNC", Align::right}, {"DISK", Align::left, 0}});
    for (const auto& node : info.nodes) {
        const bool up = node.state == "up";
        table.row({node.node.name(), node.title, node.state, time(up ? node.vote_ns : 0), time(up ? node.sync_ns : 0),
                   rules::disk_text(node.unreachable_since_ns == 0 ? node.disk : view::DiskFacts())});
    }
    table.print_section();
}

Json node_health_json(const view::NodeFacts& node) {
    const view::DiskFacts& disk = node.disk;
    const Json space{{"free_bytes", disk.free_bytes},
                     {"size_bytes", disk.size_bytes},
                     {"reserve_bytes", disk.reserve_bytes},
                     {"lasts_s", nullable(disk.lasts_s)}};
    return {{"node", node.node.name()},
            {"state", node.state},
            {"vote_ns", nullable(node.vote_ns)},
            {"sync_ns", nullable(node.sync_ns)},
            {"disk", disk.size_bytes == 0 ? Json() : space}};
}

void show_status(Context& context, client::OperatorClient& client) {
    const auto info = client.info();
    if (!context.take(info)) return;
    if (!context.json)
        say("{} ({}{}), {}\n\n", info->shape.name, info->shape.environment, info->restored ? ", restored copy" : "",
            info->shape.protocol.name);
    if (const auto sharing = client::get_sharing(client); sharing && !sharing->problem.empty())
        context.message("Warning: colleagues cannot connect: " + sharing->problem.english());
    const auto requests = client::call(client, rpcs::RequestHealthQuery{});
    if (requests && !context.json) print_requests(*requests);
    if (!requests) context.message("the share of failed requests is unknown: " + requests.error().message);
    const auto alerts = report_alerts(context, client, *info);
    if (!alerts) return;
    const auto open = open_incident(client);
    if (!open) context.message("the open incidents are unknown: " + open.error().message);
    const OpenIncident* incident = open && *open ? &**open : nullptr;
    if (!context.json) {
        if (incident) print_incident(*incident);
        print_nodes(*info);
        for (const auto& host : info->hosts)
            if (!host.machine.empty())
                say("Host {} {} on the machine {}.\n", host.name, host.reachable ? "runs" : "last ran", host.machine);
        return;
    }
    Json incidents = open ? Json::array() : Json();
    if (incident)
        incidents.push_back({{"since", incident->incident.from_hlc},
                             {"title", summary::title_of(incident->incident)},
                             {"causes", report::causes_text(incident->incident)},
                             {"impact", impact_json(incident->range.impact)},
                             {"complete", incident->range.complete_until.exact()}});
    context.print(with_coverage({{"cluster", info->shape.name},
                                 {"environment", info->shape.environment},
                                 {"restored", info->restored},
                                 {"healthy", context.exit_code == exit_ok},
                                 {"requests", requests ? requests_json(*requests) : Json()},
                                 {"alerts", *alerts},
                                 {"incidents", incidents},
                                 {"nodes", list_of(info->nodes, node_health_json)},
                                 {"hosts", list_of(info->hosts)}},
                                info->coverage));
}

}  // namespace

void add_status_command(CLI::App& app, Context& context) {
    app.add_subcommand("status", "show the cluster's health, the impact of an open incident, and each node's latencies and disk")
        ->footer("Exit code 1: something is wrong.")
        ->callback([&context] { context.connected(show_status); });
}

}  // namespace indoubt::cli
