// SPDX-License-Identifier: GPL-3.0-or-later
// alerts: current problems, grouped by cause, as in the console's Watch view.
#include "cli/admin/alerts_command.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>

#include "alerts/rules/built_in.h"
#include "alerts/rules/findings.h"
#include "base/shell_command.h"
#include "cli/admin/silence_commands.h"
#include "cli/common/event_queue.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/common/server_names.h"
#include "client/api/rule_calls.h"
#include "client/batch/next_step.h"
#include "client/batch/prospects.h"
#include "events/alert_names.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/majority.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/xa.h"

namespace indoubt::cli {

namespace {

// " (106 of the payments also depend on node C and link T -> B)"
std::string besides(const view::View& view, const view::Cause& cause) {
    auto others = view::waits_besides(view, cause);
    if (others.payments == 0) return {};
    for (std::string& name : others.names) name.insert(0, base::NodeId::parse(name) ? "node " : "link ");
    return fmt::format(" ({} of the payments also {} on {})", count_text(others.payments), others.payments == 1 ? "depends" : "depend",
                       join(others.names, " and "));
}

std::string begin_text(const view::View& view, const view::Cause& cause) {
    const view::CauseBegin begin = view.begin_of(cause);
    if (begin == view::CauseBegin::not_known) return "unknown";
    return local_time(cause.since_hlc) + (begin == view::CauseBegin::or_earlier ? " or earlier" : "");
}

// The action that resolves all payments of the cause without forcing an outcome.
std::string remedy(const view::View& view, const view::Cause& cause, const std::string& actor) {
    using Kind = view::Cause::Kind;
    if (cause.over()) return "none: leaves this list at " + local_time(cause.leaves_hlc);
    if (view::settles_itself(cause.node)) return "none: no action is needed";
    const batch::NextStep next = batch::next_step(view, cause);
    std::vector<std::string> commands;
    for (const batch::StepAction& action : next.actions) {
        using enum batch::StepAction::Kind;
        if (action.kind == remove_fault)
            commands.push_back(
                fmt::format("{} (active fault: {})", base::command_text("indoubtctl fault clear {}", action.fault.id), action.fault.rule));
        if (action.kind == run_doctor) commands.emplace_back("indoubtctl doctor");
        if (action.kind == restart || action.kind == resume)
            commands.push_back(base::command_text("indoubtctl node {} {}", batch::word(action.kind), full_name(action.node)));
    }
    if (!commands.empty()) {
        const bool deliverable =
            cause.kind == Kind::cut_link && cause.repaired_hlc == 0 && batch::prospects_of(view, cause.payments, actor).deliver_first();
        return fmt::format(
            "{}{}{}", fmt::join(commands, ", then "), besides(view, cause),
            deliverable ? "; or, without the link: " + base::command_text("indoubtctl tx deliver --filter {}", "cause:" + cause.place())
                        : "");
    }
    std::string step = next.text.english();
    if (cause.repaired_hlc != 0 || view::is_etcd(cause.node) || view::disk_problem(view, cause).sync_ns != 0) return step;
    switch (cause.kind) {
        case Kind::node_unreachable:
            return step + ": indoubtctl cluster check" + besides(view, cause);
        case Kind::external_accounts:
            return step + "; " + cause.node.name() + " retries automatically, unless `" +
                   base::command_text("indoubtctl participant compare {}", cause.node.name()) + "` shows a difference";
        case Kind::cut_link:
        case Kind::held_message:
            return "indoubtctl fault clear";
        case Kind::rule:
            if (!rules::built_in_name(cause.rule).subject.empty()) return step;
            if (events::is_subscription_alert(cause.rule)) return "indoubtctl subscription list";
            if (cause.rule == events::arrears_alert_rule) return "indoubtctl loan list --overdue";
            if (cause.rule == events::schedule_alert_rule)
                return "indoubtctl scheduled list --filter state:rejected,expired, then indoubtctl alerts --acknowledge";
            return cause.filter.empty() ? "indoubtctl tx list" : base::command_text("indoubtctl tx list --filter {}", cause.filter);
        default:
            break;
    }
    return cause.payments.empty() ? step : base::command_text("indoubtctl tx advise {}", cause.payments.front().short_text());
}

// The number of payments in each group of a bulk selection, as also shown on the console's cards.
Json prospects_json(const batch::Prospects& all) {
    return {{"safe", all.safe},
            {"safe_after_one_step", all.safe_after_one_step},
            {"undetermined", all.undetermined},
            {"out_of_reach", all.out_of_reach},
            {"claimed", all.claimed},
            {"one_by_one", all.one_by_one},
            {"over", all.over}};
}

Json next_step_json(const batch::NextStep& step) {
    const auto json_of = [](const batch::StepAction& action) {
        return Json{{"action", std::string(batch::word(action.kind))},
                    {"node", action.node.empty() ? Json() : Json(full_name(action.node))},
                    {"fault", action.fault.rule.empty() ? Json() : Json(action.fault.id)}};
    };
    return {{"text", step.text}, {"wait", step.is_wait}, {"actions", list_of(step.actions, json_of)}};
}

Json names_json(const std::vector<base::NodeId>& nodes) {
    return list_of(nodes, [](base::NodeId node) { return full_name(node); });
}

Json majority_json(const std::optional<view::LostMajority>& lost) {
    if (!lost) return {};
    return {{"members", names_json(lost->keepers)}, {"away", names_json(lost->away)}, {"needed", lost->needed()}};
}

Json alert_json(const view::View& view, const view::Cause& cause, const std::string& actor) {
    Json held = Json::array();
    for (const auto& [currency, minor] : cause.held_minor)
        held.push_back({{"amount_minor", total_json(minor)}, {"currency", currency.code()}});
    const view::DiskProblem disk = view::disk_problem(view, cause);
    return {{"id", cause.id()},
            {"kind", std::string(view::word(cause.kind))},
            {"node", full_name(cause.node)},
            {"peer", cause.peer.empty() ? Json() : Json(cause.peer.name())},
            {"both_ways", cause.bidirectional},
            {"text", view::text_at_the_door(view, cause)},
            {"rule", nullable(cause.rule)},
            {"filter", cause.kind == view::Cause::Kind::rule ? Json(cause.filter) : Json("cause:" + cause.id())},
            {"since", cause.since_hlc},
            {"begin", std::string(view::word(view.begin_of(cause)))},
            {"mended", nullable(cause.repaired_hlc)},
            {"over", cause.over()},
            {"nodes", names_json(view::nodes_of(view, cause))},
            {"lost_majority", majority_json(view::lost_majority(view, cause))},
            {"disk", disk.full           ? Json("full")
                     : disk.sync_ns != 0 ? Json("slow")
                                         : Json()},
            {"next_step", next_step_json(batch::next_step(view, cause))},
            {"first_due", nullable(cause.first_due_ns)},
            {"payments", list_of(cause.payments, [](const base::Xid& xid) { return xid.text(); })},
            {"prospects", prospects_json(batch::prospects_of(view, cause.payments, actor))},
            {cause.kind == view::Cause::Kind::damage ? "at_stake" : "on_hold", held}};
}

Json acknowledgement_json(const rules::Acknowledgement& acknowledgement) {
    return {{"at", acknowledgement.at_ns}, {"actor", acknowledgement.actor}, {"reason", acknowledgement.reason}};
}

std::string severity_text(const base::Result<client::RuleList>& list, const view::Cause& cause) {
    if (!list && cause.kind == view::Cause::Kind::rule && rules::built_in_name(cause.rule).subject.empty()) return "unknown";
    return std::string(rules::word(list ? list->severity_of(cause) : client::RuleList().severity_of(cause)));
}

void print_alert_status(const base::Result<client::RuleList>& list, const std::vector<view::Cause>& causes) {
    const auto author = [](const auto& one) { return " by " + one.actor + (one.reason.empty() ? "" : ": " + one.reason); };
    const std::string absent = list ? "no" : "unknown";
    Table table({{"ALERT", Align::left, 0}, {"SEVERITY"}, {"ACKNOWLEDGED", Align::left, 0}, {"SILENCED", Align::left, 0}});
    for (const auto& cause : causes) {
        if (cause.over() || view::settles_itself(cause.node)) continue;
        const auto* acknowledgement = list ? list->acknowledgement_of(cause) : nullptr;
        const auto* silence = list ? list->silence_of(cause) : nullptr;
        table.row({rules::alert_name(cause), severity_text(list, cause),
                   acknowledgement ? local_time(acknowledgement->at_ns) + author(*acknowledgement) : absent,
                   silence ? "until " + local_time(silence->until_ns) + author(*silence) : absent});
    }
    table.print_section();
}

void show_alerts(Context& context, client::OperatorClient& client) {
    const auto info = client.info();  // fail at once if the cluster is unreachable
    if (!context.take(info)) return;
    if (const auto alerts = report_alerts(context, client, *info); alerts && context.json)
        context.print(with_coverage({{"alerts", *alerts}}, info->coverage));
}

struct AlertsOptions {
    bool acknowledge = false;
    std::string alert, reason;
};

void acknowledge_failed_payments(Context& context, client::OperatorClient& client, const std::string& reason) {
    if (const auto done = client.rules().remove(events::schedule_alert_rule, {context.actor, reason}); !done)
        return context.fail(done.error());
    if (context.json) return context.print({{"acknowledged", events::schedule_alert_rule}});
    say("The alert \"{}\" is acknowledged. It fires again when another scheduled payment fails.\n", events::schedule_alert_rule);
}

void acknowledge_alert(Context& context, client::OperatorClient& client, const AlertsOptions& options) {
    const auto done = client.rules().acknowledge(options.alert, {context.actor, options.reason});
    if (!context.take(done)) return;
    if (context.json) return context.print({{"acknowledged", options.alert}, {"acknowledgement", acknowledgement_json(*done)}});
    say("The alert \"{}\" is acknowledged by {}.\n", options.alert, done->actor);
}

}  // namespace

std::optional<Json> report_alerts(Context& context, client::OperatorClient& client, const client::ClusterInfo& info) {
    auto wrong = client.rules().what_is_wrong();
    if (!context.take(wrong)) return std::nullopt;
    rules::add_unlogged_causes(wrong->known, wrong->causes, rules::findings_of_hosts(info.hosts, info.nodes, now_ns()));
    const auto& [causes, view] = *wrong;
    if (!std::ranges::all_of(causes, [](const auto& cause) { return cause.over() || rules::only_warns(cause); }))
        context.fail_expectation();
    // The causes are shown even if the rules are unavailable, for example while no gateway is primary.
    const auto list = causes.empty() ? base::Result<client::RuleList>(client::RuleList()) : client.rules().list();
    if (!list) context.message("acknowledgements and silences are unknown: " + list.error().message);
    const auto json_of = [&](const view::Cause& cause) {
        Json json = alert_json(wrong->known, cause, context.actor);
        json["name"] = rules::alert_name(cause);
        json["severity"] = severity_text(list, cause);
        if (!list) return json;
        const auto* acknowledgement = list->acknowledgement_of(cause);
        const auto* silence = list->silence_of(cause);
        json["acknowledgement"] = acknowledgement ? acknowledgement_json(*acknowledgement) : Json();
        json["silence"] = silence ? silence_json(*silence) : Json();
        return json;
    };
    if (context.json) return list_of(causes, json_of);
    if (causes.empty()) {
        say("No alerts.\n");
        return Json();
    }
    Table table({{"SINCE"},
                 {"DESCRIPTION", Align::left, 0},
                 {"PAYMENTS", Align::right},
                 {"ON HOLD OR AT RISK", Align::right},
                 {"NEXT STEP", Align::left, 0}});
    Table alert_rules({{"SINCE"}, {"ALERT RULE", Align::left, 0}, {"NEXT STEP", Align::left, 0}});
    for (const auto& cause : causes) {
        const std::string since = begin_text(view, cause), next = remedy(view, cause, context.actor);
        const Text description = view::text_at_the_door(view, cause) + (cause.over() ? ", since " + local_time(cause.repaired_hlc) : "");
        if (cause.kind == view::Cause::Kind::rule)
            alert_rules.row({since, description, next});
        else
            table.row(
                {since, description, count_text(cause.payments.size()), cause.held_minor.empty() ? "-" : amounts(cause.held_minor), next});
    }
    (table.empty() ? alert_rules : table).print();
    if (!table.empty()) alert_rules.print_section();
    for (const auto& node : info.nodes)
        if (node.state == "down" && !node.problem.empty()) say("\nWhy {} is down: {}\n", node.node.name(), node.problem);
    print_alert_status(list, causes);
    return Json();
}

void add_alerts_command(CLI::App& app, Context& context) {
    auto* command = app.add_subcommand("alerts", "list current problems by cause, with the affected payments and the next step");
    command->footer(
        "In --json, an alert keeps its id until it is resolved, and gets a new id if it fires again.\n"
        "Exit code 1: an alert other than insufficient-funds is firing. Resolved alerts stay in the list for a few seconds.");
    auto options = std::make_shared<AlertsOptions>();
    auto* acknowledge = command->add_flag("--acknowledge", options->acknowledge, "record in the audit log that you are handling an alert");
    auto* alert = command
                      ->add_option("alert", options->alert,
                                   "the name or id of the alert to acknowledge (default: clear the alert about failed scheduled payments)")
                      ->needs(acknowledge);
    command->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT")->needs(acknowledge);
    command->callback([&context, options, alert] {
        if (alert->count() > 0) return context.connected(acknowledge_alert, *options);
        options->acknowledge ? context.connected(acknowledge_failed_payments, options->reason) : context.connected(show_alerts);
    });
}

}  // namespace indoubt::cli
