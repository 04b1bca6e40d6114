// SPDX-License-Identifier: GPL-3.0-or-later
// node list|crash|restart|pause|drain|resume|start|stop|kill-host, fault add|list|clear.
#include <fmt/format.h>

#include "base/shell_command.h"
#include "cli/common/confirm.h"
#include "cli/common/json.h"
#include "alerts/rules/findings.h"
#include "cli/common/render.h"
#include "cli/common/server_names.h"
#include "engine/runtime/impossible_faults.h"
#include "view/fold/accounts/external.h"
#include "view/fold/xa.h"

namespace indoubt::cli {

namespace {

std::string role_of(const client::NodeStatus& node, const events::ClusterShape& shape) {
    if (view::has_databases(shape) && !node.coordinator) return "server";
    const std::string role = node.coordinator ? "coordinator" : "participant";
    return node.leads_term > 0 ? fmt::format("{}, leader in term {}", role, node.leads_term) : role;
}

Text problem_of(const client::NodeStatus& node) {
    if (node.drain != view::Drain::none) return base::verbatim(node.drain == view::Drain::requested ? "drained" : std::string(word(node.drain)));
    return node.problem.empty() && !node.accounts_problem.empty() ? msg("external accounts unavailable") : node.problem;
}

void list_hosts(const client::ClusterInfo& info) {
    Table table({{"HOST"}, {"ADDRESS"}, {"NODES"}, {"GATEWAY"}, {"STATE"}, {"MACHINE"}});
    for (const auto& host : info.hosts) {
        std::vector<std::string> nodes;
        for (const auto& node : info.nodes)
            if (node.host == host.name) nodes.push_back(node.node.name());
        const std::string role = !host.gateway ? "-" : host.primary ? "primary" : host.reachable ? "standby" : "unknown";
        table.row({host.name, host.address, join(nodes, " "), role + (host.serving ? ", connected" : ""),
                   host.reachable ? "reachable" : "unreachable", host.machine});
    }
    say("\n");
    table.print();
    for (const rules::Finding& finding : rules::findings_of_hosts(info.hosts, info.nodes, now_ns()))
        say("{}{}\n", finding.text, finding.since_ns == 0 ? "" : " (since " + local_time(finding.since_ns) + ")");
}

void list_nodes(Context& context, client::OperatorClient& client) {
    auto info = client.info();
    if (!context.take(info)) return;
    if (context.json)
        return context.print({{"cluster", info->shape.name},
                              {"environment", info->shape.environment},
                              {"identity", fmt::format("{:016x}", info->shape.identity)},
                              {"xids_begin_with", info->shape.tag() == 0 ? std::string() : fmt::format("{:08x}", info->shape.tag())},
                              {"address", info->address},
                              {"trace", info->trace},
                              {"protocol", info->shape.protocol.name},
                              {"nodes", list_of(info->nodes)},
                              {"hosts", list_of(info->hosts)},
                              {"coverage", to_json(info->coverage)}});
    say("{} ({}), {}, {}\n", info->shape.name, info->shape.environment, info->shape.protocol.name, info->address);
    Table table({{"NODE"},
                 {"NAME"},
                 {"ROLE"},
                 {"STATE"},
                 {"INCARNATION", Align::right},
                 {"LAST RECORD", Align::right},
                 {"FORCED", Align::right},
                 {"SYNCS", Align::right},
                 {"MESSAGES", Align::right},
                 {"IN DOUBT", Align::right},
                 {"PROBLEM"}});
    for (const auto& node : info->nodes)
        table.row({node.node.name(), events::stored_name(node.title), role_of(node, info->shape), state_colour(node.state),
                   std::to_string(node.incarnation), count_text(node.last_lsn), count_text(node.forced_writes), count_text(node.syncs),
                   count_text(node.messages), count_text(node.in_doubt),
                   problem_of(node)});
    table.print();
    say("Forced writes, syncs and messages are counted since each node last started.\n");
    for (const auto& node : info->nodes)  // whole, since it says what to do: the table cuts it
        if (!node.problem.empty()) say("{}: {}\n", node.node.name(), node.problem);
    for (const Text& location : view::external_locations(info->shape)) say("{}\n", location);
    for (const auto& node : info->nodes)
        if (!node.accounts_problem.empty()) say("{} cannot use its external accounts and votes NO: {}\n", node.node.name(), node.accounts_problem);
    if (!info->hosts.empty()) list_hosts(*info);
}

void act_on_node(Context& context, client::OperatorClient& client, const std::string& name, client::NodeAction action, const std::string* accepted, bool yes) {
    auto id = node_by_name(name);
    if (!context.take(id)) return;
    bool ran = false, crashes = false;
    if (action == client::NodeAction::restart) {
        const auto info = client.info();
        if (!context.take(info)) return;
        for (const auto& node : info->nodes) ran = ran || (node.node == *id && node.state != "down");
        crashes = info->faults_allowed;
        // Released scripts restart nodes without a question, so only a person is asked.
        const bool asks = ran && info->shape.environment == "production" && can_answer(context);
        const std::string intention = fmt::format("{} is running in production. A restart delays its payments. Restart {}", id->name(), id->name());
        if (asks && !confirmed(context, yes, intention)) return;
    }
    client::Coverages coverage;
    auto status = accepted ? client.accept_loss(*id, *accepted, context.actor, &coverage) : client.node(*id, action, context.actor, &coverage);
    if (!context.take(status)) return;
    if (context.json) return context.print(with_coverage(to_json(*status), coverage));
    if (action == client::NodeAction::kill_host)
        return say("host {} is being killed with all its nodes; start indoubtd there to bring it back\n", status->host);
    if (action == client::NodeAction::drain)
        return say("{} is drained. Each new payment for it is held for up to 10 s, until you run: {}\n",
                   id->name(), base::command_text("indoubtctl node resume {}", id->name()));
    if (ran && crashes) say("{} was running and was crashed first; its in-memory state is lost\n", status->node.name());
    say("{} is {}{}{}\n", status->node.name(), state_colour(status->state),
               status->incarnation > 0 ? fmt::format(", incarnation {}", status->incarnation) : "",
               status->problem.empty() ? "" : ": " + status->problem);
}

// Empty if the fault can fire, or if the protocol is not known, as for transactions that other programs manage.
Text never_fires(const client::Fault& fault, const base::Result<client::ClusterInfo>& info) {
    return info && !view::has_databases(info->shape) ? runtime::why_never_fires(fault.rule, info->shape) : Text();
}

Json fault_json(const client::Fault& fault, const Text& never) {
    Json json = to_json(fault);
    json["never_fires"] = never.empty() ? Json() : Json(never.english());
    return json;
}

void warn_never_fires(const client::Fault& fault, const Text& never) {
    if (!never.empty()) say("fault {} cannot fire under this cluster's protocol: {}\n", fault.id, never);
}

void add_fault(Context& context, client::OperatorClient& client, const std::vector<std::string>& words) {
    client::Coverages coverage;
    auto fault = client.add_fault(join(words, " "), context.actor, &coverage);
    if (!context.take(fault)) return;
    const Text never = never_fires(*fault, client.info());
    if (context.json) return context.print(with_coverage(fault_json(*fault, never), coverage));
    say("fault {}: {}\n", fault->id, fault->rule);
    warn_never_fires(*fault, never);
}

void list_faults(Context& context, client::OperatorClient& client) {
    client::Coverages coverage;
    auto faults = client.faults(&coverage);
    if (!context.take(faults)) return;
    const auto info = client.info();
    if (context.json) {
        Json list = Json::array();
        for (const auto& fault : *faults) list.push_back(fault_json(fault, never_fires(fault, info)));
        return context.print(with_coverage({{"faults", list}}, coverage));
    }
    if (faults->empty()) return say("No faults.\n");
    Table table({{"ID", Align::right}, {"RULE"}, {"STATE"}, {"TRIGGERED", Align::right}, {"HELD", Align::right}});
    for (const auto& fault : *faults)
        table.row({std::to_string(fault.id), fault.rule, fault.active ? "active" : "inactive", std::to_string(fault.hits),
                   std::to_string(fault.held)});
    table.print();
    for (const auto& fault : *faults) warn_never_fires(fault, never_fires(fault, info));
}

void clear_faults(Context& context, client::OperatorClient& client, std::uint64_t id, bool all) {
    client::Coverages coverage;
    auto cleared = client.clear_faults(all ? std::nullopt : std::optional<std::uint64_t>(id), context.actor, &coverage);
    if (!context.take(cleared)) return;
    if (context.json) return context.print(with_coverage({{"cleared", *cleared}}, coverage));
    say("{} removed; any held messages are delivered\n", *cleared == 1 ? "1 fault" : fmt::format("{} faults", *cleared));
}

void add_faults_group(CLI::App& app, Context& context) {
    auto* fault = add_group(app, "fault", "inject and remove faults");
    auto* add = fault->add_subcommand("add", "add a fault rule");
    auto words = std::make_shared<std::vector<std::string>>();
    add->add_option("rule", *words, "the fault rule; see the examples below")->required()->expected(1, 40)->type_name("WORD");
    add->footer(
        "Rules:\n"
        "  crash before force COMMIT at T          crash after send COMMIT 1 of 3 at T\n"
        "  crash before receive PREPARE at A       drop YES from A to T\n"
        "  delay 200ms COMMIT from T to B          hold YES from C to T\n"
        "  cut T to B                              cut A and T\n"
        "  slow disk 500ms at B                    full disk at B\n"
        "  partition A from T,B,C                  cuts the links, and each side suspects that the other has failed\n"
        "  ... for XID, ... times 3, ... always    by default, crash, drop and hold trigger once");
    add->callback([&context, words] { context.connected(add_fault, *words); });
    fault->add_subcommand("list", "list the fault rules, with their trigger counts and held messages")->callback([&context] {
        context.connected(list_faults);
    });
    auto* clear = fault->add_subcommand("clear", "remove one fault rule or all of them, and deliver the held messages");
    auto id = std::make_shared<std::uint64_t>(0);
    auto* option = clear->add_option("id", *id, "the fault id (default: all)");
    clear->callback([&context, id, option] { context.connected(clear_faults, *id, option->count() == 0); });
}

}  // namespace

void add_node_commands(CLI::App& app, Context& context) {
    auto* node = add_group(app, "node", "list, start, stop, crash, pause, drain and resume nodes");
    node->add_subcommand("list", "list the nodes with their states and counters")->callback([&context] { context.connected(list_nodes); });
    const struct {
        const char* word;
        client::NodeAction action;
        const char* help;
    } actions[] = {{"crash", client::NodeAction::crash, "crash a node immediately; it loses its memory and its unsynced writes"},
                   {"restart", client::NodeAction::restart, "restart a node from its log; a running node is drained and stopped first, or crashed in a sandbox or a drill"},
                   {"pause", client::NodeAction::pause, "suspend a node; it keeps its memory but stops responding"},
                   {"resume", client::NodeAction::resume, "resume a suspended node or a drained bank"},
                   {"drain", client::NodeAction::drain, "finish a bank's open branches, and hold its new payments until it is resumed"},
                   {"start", client::NodeAction::start, "start a node that is down"},
                   {"stop", client::NodeAction::stop, "drain a node and shut it down"},
                   {"kill-host", client::NodeAction::kill_host, "kill the process that hosts a node, in a cluster on several hosts"}};
    for (const auto& one : actions) {
        auto* command = node->add_subcommand(one.word, one.help);
        auto name = std::make_shared<std::string>();
        command->add_option("node", *name, "the node id, such as T, A or B")->required()->type_name("NODE");
        if (one.action != client::NodeAction::restart) {
            command->callback([&context, name, action = one.action] { context.connected(act_on_node, *name, action, nullptr, false); });
            continue;
        }
        auto reason = std::make_shared<std::string>();
        auto accepted = std::make_shared<bool>(false);
        auto* accept = command->add_flag("--accept-loss", *accepted, "start the node although log records are lost, with the remaining "
                                                                     "records or an empty log");
        accept->needs(command->add_option("--reason", *reason, "the reason to record in the node's log")->needs(accept));
        auto yes = std::make_shared<bool>(false);
        command->add_flag("--yes", *yes, "at a terminal, do not ask before restarting a running node in production");
        command->callback([&context, name, reason, accepted, yes] { context.connected(act_on_node, *name, client::NodeAction::restart, *accepted ? reason.get() : nullptr, *yes); });
    }
    add_faults_group(app, context);
}

}  // namespace indoubt::cli
