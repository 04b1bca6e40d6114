// SPDX-License-Identifier: GPL-3.0-or-later
// ready: how likely a payment commits when each participant is ready with a given probability, measured beside the theory.
#include <fmt/format.h>

#include "cli/common/context.h"
#include "cli/common/render.h"
#include "verify/simulation/readiness.h"

namespace indoubt::cli {

namespace {

void run(Context& context, const simulation::ReadinessSetup& setup) {
    auto measured = simulation::measure_readiness(setup);
    if (!context.take(measured)) return;
    const auto& r = *measured;
    const bool sound = r.committed == r.all_ready;  // a payment commits if, and only if, everybody was ready
    if (!sound) context.fail_expectation();
    const double one = static_cast<double>(r.one_ready) / r.payments;
    if (context.json) {
        return context.print({{"protocol", setup.protocol}, {"participants", setup.participants}, {"faults", setup.faults}, {"ready", setup.ready}, {"payments", r.payments}, {"committed", r.committed},
                              {"all_ready", {{"formula", "p^n"}, {"theory", r.all_theory}, {"measured", r.share()}, {"margin", r.margin}}},
                              {"at_least_one_ready", {{"formula", "1-(1-p)^n"}, {"theory", r.one_theory}, {"measured", one}}},
                              {"commits_exactly_when_all_ready", sound}});
    }
    say("{}  {}, each ready with p = {}, {}\n\n", setup.protocol, counted(setup.participants, "participant"), setup.ready, counted(r.payments, "payment"));
    Table table({{"EVENT", Align::left, 46}, {"FORMULA"}, {"THEORY", Align::right}, {"MEASURED", Align::right}});
    table.row({"all are ready: the payment commits", "p^n", fmt::format("{:.4f}", r.all_theory), fmt::format("{:.4f}", r.share())});
    table.row({"at least one is ready (not enough to commit)", "1-(1-p)^n", fmt::format("{:.4f}", r.one_theory), fmt::format("{:.4f}", one)});
    table.print();
    say("{} of {} committed; with {}, 95% of runs lie within {:.4f} of the theory\n", count_text(r.committed), count_text(r.payments), counted(r.payments, "payment"), r.margin);
    if (!sound) say("COMMITS DIFFER FROM READINESS: all were ready for {}\n", count_text(r.all_ready));
}

}  // namespace

void add_ready_command(CLI::App& app, Context& context) {
    auto* command = app.add_subcommand("commit-probability", "measure the commit probability when each participant is ready with probability p, and "
                                                "compare it with p^n");
    auto setup = std::make_shared<simulation::ReadinessSetup>();
    command->add_option("--protocol", setup->protocol, "the commit protocol")->type_name("NAME")->capture_default_str();
    command->add_option("--participants", setup->participants, "the number of participants n, 1 to 16")->type_name("N")->capture_default_str();
    command->add_option("--faults", setup->faults, "the number of failures to tolerate, 0 to 3, with 2F+1 acceptors or replicas")->type_name("F")->capture_default_str();
    command->add_option("--ready", setup->ready, "the probability p, 0 to 1")->type_name("P")->capture_default_str();
    command->add_option("--payments", setup->payments, "the number of payments")->type_name("COUNT")->capture_default_str();
    command->add_option("--seed", setup->seed, "the random seed")->type_name("SEED")->capture_default_str();
    command->footer("A participant that is not ready has insufficient funds and votes NO. Exit code 1: a payment committed although a "
                    "participant\nwas not ready, or aborted although all were.");
    command->callback([&context, setup] { run(context, *setup); });
}

}  // namespace indoubt::cli
