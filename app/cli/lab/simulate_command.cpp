// SPDX-License-Identifier: GPL-3.0-or-later
// simulate FILE: a scenario in virtual time. simulate --seed N: the whole random life that one number decides, as the tests run it.
#include <fmt/format.h>

#include "engine/commit/machine.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/common/report_file.h"
#include "verify/simulation/scenario.h"
#include "verify/simulation/seed.h"
#include "verify/simulation/transcript.h"

namespace indoubt::cli {

namespace {

struct SimulateOptions {
    std::string file, protocol, trace;
    std::uint64_t seed = 1;
    bool external_accounts = false;
};

std::string hash_text(std::uint64_t hash) { return fmt::format("{:016x}", hash); }

void print_invariants(const std::vector<checks::CheckResult>& invariants) {
    Table table({{"INVARIANT"}, {"CHECKED", Align::right}, {"HOLDS"}, {"FIRST VIOLATION", Align::left, 100}});
    for (const auto& one : invariants)
        table.row(
            {one.name == "Parked payments" ? "Scheduled payments" : one.name, count_text(one.checked),
             one.checked == 0                     ? "not applicable"
             : !one.holds                         ? "NO"
             : one.why.empty()                    ? "yes"
                                                  : "yes, except",
             one.event ? fmt::format("{} {}.{} {}", one.event->node.name(), one.event->incarnation, one.event->seq, one.why) : one.why.english()});
    table.print();
}

// Text for people, or one JSON document per line where the name ends in .json.
bool write_trace(Context& context, const std::string& path, const std::vector<events::Event>& trace) {
    if (path.empty()) return true;
    const bool json = path.ends_with(".json");
    auto file = ReportFile::open(path, "--output", json ? OutputFormat::json : OutputFormat::text, true);
    if (!context.take(file)) return false;
    if (!json) return context.take(file->write(simulation::transcript(trace)));
    for (const auto& event : trace) file->append(cli::to_json(event).dump(-1, ' ', false, Json::error_handler_t::replace) + '\n');
    return context.take(file->write(""));
}

void print_money(const simulation::Situation& situation) {
    if (situation.totals.empty()) return;
    Table table({{"NODE"}, {"ACCOUNT"}, {"BALANCE", Align::right}, {"ON HOLD", Align::right}});
    for (const auto& node : situation.nodes)
        for (const auto& account : node.accounts)
            table.row({node.node.name(), account.account, base::text(account.balance, true), base::text(account.on_hold, true)});
    table.print();
    for (const auto& total : situation.totals)
        say("total {} (at the start: {})\n", base::text(total.balance, true), base::text(total.initial, true));
    say("\n");
}

void print_scenario(const simulation::ScenarioResult& result) {
    say("{}  {}  seed {}\n", result.scenario, result.protocol, result.seed);
    if (!result.story.empty()) say("{}\n", Lines{result.story});
    say("\n");
    Table table({{"PAYMENT"},
                 {"REFERENCE"},
                 {"OUTCOME"},
                 {"NODES", Align::left, 90},
                 {"MESSAGES", Align::right},
                 {"DELAYS", Align::right},
                 {"FORCED", Align::right},
                 {"REASON"}});
    for (const auto& tx : result.transactions) {
        std::vector<std::string> nodes;
        for (const auto& node : tx.nodes)
            nodes.push_back(node.node.name() + ":" + node.state + (node.blocked ? " BLOCKED" : "") +
                            (node.heuristic == "none" ? "" : " (heuristic " + node.heuristic + ")"));
        table.row({tx.xid.short_text(), tx.reference, tx.outcome + (tx.blocked ? " (blocked)" : ""), join(nodes, "  "),
                   count_text(static_cast<std::uint64_t>(tx.cost.messages)), count_text(static_cast<std::uint64_t>(tx.cost.delays)),
                   count_text(static_cast<std::uint64_t>(tx.cost.forced_writes)), tx.reason});
    }
    table.print();
    say("\n");
    print_money(result.situation);
    print_invariants(result.invariants);
    if (!result.expectations.empty()) say("\n");
    for (const auto& one : result.expectations)
        say("{}  {}{}\n", one.holds ? "as expected " : "NOT AS EXPECTED", one.text, one.found.empty() ? "" : ": " + one.found);
    for (const auto& fallen : result.fallen) say("assumption violated: {}\n", fallen);
    for (const auto& remark : result.remarks) say("note: {}\n", remark);
    say("trace {}\n", hash_text(result.trace_hash));
}

void run_file(Context& context, const SimulateOptions& options, bool seed_given) {
    simulation::ScenarioOptions how;
    if (!options.protocol.empty()) how.protocol = options.protocol;
    if (seed_given) how.seed = options.seed;
    auto result = simulation::run_scenario_file(options.file, how);
    if (!context.take(result)) return;
    if (!write_trace(context, options.trace, result->trace)) return;
    if (!result->good()) context.fail_expectation();
    if (!context.json) return print_scenario(*result);
    Json transactions = Json::array();
    for (const auto& tx : result->transactions) {
        Json nodes = Json::object();
        for (const auto& node : tx.nodes)
            nodes[node.node.name()] = {{"state", node.state}, {"blocked", node.blocked}, {"heuristic", node.heuristic}};
        transactions.push_back(
            {{"xid", tx.xid.text()},
             {"reference", tx.reference},
             {"outcome", tx.outcome},
             {"reason", tx.reason},
             {"blocked", tx.blocked},
             {"nodes", nodes},
             {"cost", {{"messages", tx.cost.messages}, {"delays", tx.cost.delays}, {"forced_writes", tx.cost.forced_writes}}}});
    }
    Json expectations = Json::array();
    for (const auto& one : result->expectations) expectations.push_back({{"text", one.text}, {"holds", one.holds}, {"found", one.found}});
    context.print(
        {{"scenario", result->scenario},
         {"protocol", result->protocol},
         {"seed", result->seed},
         {"transactions", transactions},
         {"cost", {{"messages", result->cost.messages}, {"delays", result->cost.delays}, {"forced_writes", result->cost.forced_writes}}},
         {"invariants", to_json(result->invariants)},
         {"expectations", expectations},
         {"fallen_assumptions", result->fallen},
         {"remarks", result->remarks},
         {"trace_hash", hash_text(result->trace_hash)}});
}

void run_seed(Context& context, const SimulateOptions& options) {
    simulation::SeedOptions how;
    if (!options.protocol.empty()) how.protocol = options.protocol;
    how.check_determinism = true;
    how.external_accounts = options.external_accounts;
    if (const auto works = runtime::check_external_protocol(how.protocol, base::NodeId::of("A")); how.external_accounts && !works)
        return context.fail(works.error());
    how.keep_trace = !options.trace.empty();
    const auto report = simulation::run_seed(options.seed, how);
    if (!write_trace(context, options.trace, report.trace)) return;
    if (!report.good()) context.fail_expectation();
    if (context.json)
        return context.print({{"seed", report.seed},
                              {"protocol", how.protocol},
                              {"payments", report.payments},
                              {"committed", report.committed},
                              {"aborted", report.aborted},
                              {"faults", report.faults},
                              {"events", report.events},
                              {"invariants", to_json(report.checks)},
                              {"problem", report.problem},
                              {"trace_hash", hash_text(report.trace_hash)}});
    // A client that hears nothing asks again with its key: under another XID if the first cannot commit any more.
    say("seed {}: {} submitted, {}, {}\n", report.seed, counted(report.payments, "payment"), counted(report.faults, "fault"), counted(report.events, "event"));
    say("{}, including retries: {} committed, {} aborted\n\n", counted(report.committed + report.aborted, "decision"), report.committed, report.aborted);
    print_invariants(report.checks);
    if (!report.good()) say("\n{}", Lines{report.failure()});
    say("trace {}\n", hash_text(report.trace_hash));
}

}  // namespace

void add_simulate_command(CLI::App& app, Context& context) {
    auto* command = app.add_subcommand(
        "simulate", "run a scenario, or random payments and faults, in virtual time and check all invariants");
    auto options = std::make_shared<SimulateOptions>();
    auto* file =
        command->add_option("file", options->file, "a *.scenario.textproto file; without one, the run is generated from --seed")->type_name("FILE");
    command->add_option("--protocol", options->protocol, "override the scenario's protocol")->type_name("NAME");
    auto* seed = command->add_option("--seed", options->seed, "the random seed");
    command->add_flag("--external-accounts", options->external_accounts, "give every second participant simulated external accounts")->needs(seed);
    command->add_option("--output", options->trace, "write all events to this file: as text, or as JSON lines if the name ends in .json")
        ->type_name("OUT");
    command->footer("Exit code 1: an invariant or an expectation does not hold.");
    command->callback([&context, options, file, seed] {
        if (file->count() == 0 && seed->count() == 0)
            return context.fail(base::invalid_argument("a scenario file or --seed N is required"));
        if (!options->protocol.empty())
            if (auto known = commit::find_protocol(options->protocol); !known) return context.fail(base::invalid_argument("--protocol: " + known.error().message));
        file->count() > 0 ? run_file(context, *options, seed->count() > 0) : run_seed(context, *options);
    });
}

}  // namespace indoubt::cli
