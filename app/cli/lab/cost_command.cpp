// SPDX-License-Identifier: GPL-3.0-or-later
// cost: every row of a protocol's cost table, run and counted, beside the formula.
#include <fmt/format.h>

#include "cli/common/context.h"
#include "cli/common/render.h"
#include "verify/simulation/cost_run.h"

namespace indoubt::cli {

namespace {

struct CostOptions {
    std::string protocol = "2pc-pa";
    std::uint32_t participants = 3, faults = 0;
    bool colocated = false;
};

Json figures_json(const commit::CostFigures& figures) {
    return {{"messages", figures.messages}, {"delays", figures.delays ? Json(*figures.delays) : Json()}, {"forced_writes", figures.forced_writes}};
}

std::string figures_text(const commit::CostFigures& figures) {
    return fmt::format("{} / {} / {}", figures.messages, figures.delays ? std::to_string(*figures.delays) : "-", figures.forced_writes);
}

void run(Context& context, const CostOptions& options) {
    auto rows = simulation::measure_costs(options.protocol, options.participants, options.faults, options.colocated);
    if (rows.ok() && rows->empty()) rows = base::invalid_argument("--protocol: " + options.protocol + " has no row in the cost table");
    if (!context.take(rows)) return;
    for (const auto& row : *rows)
        if (!row.equal) context.fail_expectation();
    if (context.json) {
        Json list = Json::array();
        for (const auto& row : *rows) {
            Json json{{"case", row.asked.name}, {"measured", figures_json(row.measured)}, {"formula", figures_json(row.asked.formula)}, {"equal", row.equal}};
            if (!row.remark.empty()) json["remark"] = row.remark;
            list.push_back(json);
        }
        return context.print({{"protocol", options.protocol}, {"participants", options.participants}, {"faults", options.faults}, {"colocated", options.colocated}, {"rows", list}});
    }
    say("{}  {}, F = {}{}\nmessages / delays / forced writes\n\n", options.protocol, counted(options.participants, "participant"), options.faults, options.colocated ? ", co-located" : "");
    Table table({{"CASE", Align::left, 40}, {"MEASURED", Align::right}, {"FORMULA", Align::right}, {"EQUAL"}});
    for (const auto& row : *rows) table.row({row.asked.name, figures_text(row.measured), figures_text(row.asked.formula), row.equal ? "yes" : "NO" + (row.remark.empty() ? "" : ": " + row.remark)});
    table.print();
}

}  // namespace

void add_cost_command(CLI::App& app, Context& context) {
    auto* command = app.add_subcommand("cost", "measure a protocol's messages, message delays and forced writes, and compare them with "
                                               "the formula");
    auto options = std::make_shared<CostOptions>();
    command->add_option("--protocol", options->protocol, "the commit protocol")->type_name("NAME")->capture_default_str();
    command->add_option("--participants", options->participants, "the number of participants, 1 to 16")->type_name("N")->capture_default_str();
    command->add_option("--faults", options->faults, "the number of failures to tolerate, 0 to 3, with 2F+1 acceptors or replicas")->type_name("F")->capture_default_str();
    command->add_flag("--colocated", options->colocated, "run the acceptors or replicas on participant nodes, and the coordinator on "
                                                         "the initiator's node");
    command->footer(
        "As built: the client is separate, and ACKs are counted. Gray-Lamport: the client is the first participant and its request is its\n"
        "vote; ACKs and the branches' outcome records are not counted. Exit code 1: a count differs from its formula.");
    command->callback([&context, options] { run(context, *options); });
}

}  // namespace indoubt::cli
