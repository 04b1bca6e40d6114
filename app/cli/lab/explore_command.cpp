// SPDX-License-Identifier: GPL-3.0-or-later
// explore: every reachable state of a protocol's real machines within a budget.
#include <unistd.h>

#include <algorithm>
#include <chrono>

#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/common/report_file.h"
#include "verify/simulation/explore/run.h"

namespace indoubt::cli {

namespace {

using simulation::explore::Exploration;
using simulation::explore::ExploreOptions;

struct ExploreFlags {
    ExploreOptions explore;
    std::string detector = "none", out, saga;
    double memory_gib = 16;
};

Json budget_of(const ExploreFlags& options) {
    const auto& setup = options.explore.setup;
    return {{"participants", setup.participants}, {"faults", setup.faults},         {"crashes", setup.crashes},     {"restarts", setup.restarts},
            {"partitions", options.explore.partitions}, {"max_ballot", setup.max_ballot}, {"detector", options.detector}, {"cooperative", setup.protocol.cooperative},
            {"read_only", setup.read_only_votes}, {"lying_disks", setup.lying_disks}, {"max_memory_gib", options.memory_gib}, {"exact", options.explore.exact}, {"shortest", options.explore.shortest}, {"walks", options.explore.walks.walks}, {"seed", options.explore.walks.seed}};
}

// The keys are always there; null: not computed, and `reason` says why.
Json advisor_json(const simulation::explore::AdvisorReport& advisor) {
    if (!advisor.computed) return {{"evidence_classes", nullptr}, {"verdicts", nullptr}, {"unsound", nullptr}, {"incomplete", nullptr}, {"reason", advisor.why_not}, {"reduced", advisor.reduced}, {"assumptions", advisor.assumptions}, {"states", advisor.states}, {"seconds", advisor.seconds}};
    Json verdicts = Json::object(), flaws = Json::array();
    for (std::size_t i = 0; i < advisor.verdicts.size(); ++i) {
        std::string name(commit::word(static_cast<commit::Verdict>(i)));
        std::replace(name.begin(), name.end(), ' ', '_');
        verdicts[name] = advisor.verdicts[i];
    }
    for (const auto& flaw : advisor.flaws)
        flaws.push_back({{"kind", flaw.unsound ? "unsound" : "incomplete"}, {"classes", flaw.classes}, {"evidence", flaw.evidence}, {"verdict", flaw.verdict}, {"but", flaw.says}, {"way", flaw.steps}, {"shortest", !advisor.reduced}});
    return {{"evidence_classes", advisor.evidence_classes}, {"verdicts", verdicts}, {"unsound", advisor.unsound}, {"incomplete", advisor.incomplete}, {"reason", nullptr},
            {"reduced", advisor.reduced}, {"assumptions", advisor.assumptions}, {"states", advisor.states}, {"seconds", advisor.seconds}, {"flaws", flaws}};
}

void print(const simulation::explore::AdvisorReport& advisor) {
    if (!advisor.computed) return say("advisor not checked: {}\n", advisor.why_not);
    say("advisor: {} over {} in {:.1f} s:", counted(advisor.evidence_classes, "evidence set"), counted(advisor.states, "state"), advisor.seconds);
    for (std::size_t i = 0; i < advisor.verdicts.size(); ++i) say("{} {} {}", i == 0 ? "" : ",", count_text(advisor.verdicts[i]),
                                                                   static_cast<commit::Verdict>(i) == commit::Verdict::settled ? "finished" : commit::word(static_cast<commit::Verdict>(i)));
    say("\n  {} unsound, {} incomplete\n", count_text(advisor.unsound), count_text(advisor.incomplete));
    if (advisor.unsound == 0) say("  all advice marked safe is safe in these states{}\n", advisor.incomplete == 0 ? ", and no determined outcome is reported as undetermined" : "");
    if (!advisor.assumptions.empty()) say("  this is a separate search, which allows more message reordering than the one above\n");
    for (const auto& line : advisor.assumptions) say("  assumed: {}\n", line);
    for (const auto& flaw : advisor.flaws) {
        say("  {} ({}): {}\n    the advice is \"{}\", but {}\n", flaw.unsound ? "UNSOUND" : "incomplete", count_text(flaw.classes), flaw.evidence, flaw.verdict, flaw.says);
        for (std::size_t i = 0; flaw.unsound && i < flaw.steps.size(); ++i) say("    {:4}  {}\n", i + 1, flaw.steps[i]);
        if (flaw.unsound && advisor.reduced) say("    this trace may not be the shortest; use --exact to find a shortest one\n");
    }
}

// One file for the first violation; there is more than one only in a way of looking that ends with the first.
bool write_scenario(Context& context, ReportFile& file, const Exploration& found) {
    if (!file.wanted()) return true;
    if (found.violations.empty()) {
        tell("no violation found; {} was not written\n", file.name());
        return true;
    }
    if (found.violations.front().scenario.empty()) {
        context.fail(base::failed_precondition("--output: no scenario to write, because no trace to the violation was found within the "
                                               "bounds"));
        return false;
    }
    return context.take(file.write(found.violations.front().scenario));
}

void run(Context& context, ExploreFlags options) {
    if (options.detector != "none" && options.detector != "perfect") return context.fail(base::invalid_argument("--detector: \"" + options.detector + "\" is invalid; use perfect or none"));
    options.explore.saga = simulation::named_in<simulation::SagaVariant>(simulation::saga_variant_names, options.saga);
    options.explore.setup.accurate_detector = options.detector == "perfect";
    options.explore.walks.memory_bytes_max = options.explore.bounds.memory_bytes_max = static_cast<std::uint64_t>(options.memory_gib * 1024 * 1024 * 1024);
    auto file = ReportFile::open(options.out, "--output", OutputFormat::text, true);
    if (!context.take(file)) return;
    auto asked = options.explore;
    asked.ways = context.json;  // the text has no room for them
    const bool watched = ::isatty(STDERR_FILENO) == 1;
    auto told = std::chrono::steady_clock::now();
    auto result = simulation::explore::explore(asked, [&](const simulation::explore::Progress& progress) {
        if (const auto now = std::chrono::steady_clock::now(); watched && now - told > std::chrono::seconds(1)) {
            told = now;
            tell("\r{} states, {} generated, {} MiB ...   ", count_text(progress.states), count_text(progress.generated), progress.memory_bytes >> 20);
        }
        return true;
    });
    if (watched) tell("\r{:60}\r", "");
    if (!context.take(result)) return;
    const Exploration& found = *result;
    if (!write_scenario(context, *file, found)) return;
    if (!found.violations.empty() || found.advisor.unsound > 0) context.fail_expectation();
    const auto& walks = found.walks;
    if (context.json) {
        Json violations = Json::array();
        for (const auto& one : found.violations) violations.push_back({{"invariant", one.invariant}, {"steps", one.steps.size()}, {"way", one.steps}, {"shortest", one.shortest}, {"scenario", one.scenario}});
        Json blocked = Json::array();
        for (const auto& one : found.blocking) blocked.push_back({{"who", one.who}, {"freed_by", one.freed_by}, {"states", one.states}, {"steps", one.steps}, {"scenario", nullable(one.scenario)}});
        return context.print({{"protocol", options.explore.setup.protocol.name},
                              {"participants", options.explore.setup.participants},
                              {"saga", nullable(options.saga)},
                              {"budget", budget_of(options)},
                              {"assumptions", found.assumptions},
                              {"states", found.report.states},
                              {"generated", found.report.generated},
                              {"complete", found.report.complete},
                              {"stopped", found.report.stopped},
                              {"depth", found.report.depth},
                              {"seconds", found.report.seconds},
                              {"seconds_in_all", found.seconds},
                              {"generated_per_s", static_cast<std::uint64_t>(static_cast<double>(found.report.generated) / std::max(found.report.seconds, 1e-9))},
                              {"memory_bytes", found.report.memory_bytes},
                              {"violations", violations},
                              {"likely_states", found.likely_states},
                              {"reduced", found.reduced},
                              {"reductions", found.reductions},
                              {"states_without_symmetry", found.states_unrenamed},
                              {"walks", {{"walks", walks.walks}, {"steps", walks.steps}, {"seed", options.explore.walks.seed}, {"decided", walks.decided}, {"local_states", walks.local_states}, {"judged", walks.judged}, {"seconds", walks.seconds}, {"complete", false}}},
                              {"blocked_states", found.classified ? Json(found.blocked_states) : Json()},
                              {"undecided_states", found.classified ? Json(found.beyond_states) : Json()},
                              {"blocking", blocked},
                              {"advisor", advisor_json(found.advisor)}});
    }
    const auto& setup = options.explore.setup;
    if (options.explore.saga) say("saga {}  {}\n", options.saga, setup.crashes == 1 ? "1 crash" : count_text(setup.crashes) + " crashes");
    else say("{}  {}, F = {}; {}, {}, ballots up to {}, failure detector {}\n", setup.protocol.name, counted(setup.participants, "participant"), setup.faults,
               setup.crashes == 1 ? "1 crash" : count_text(setup.crashes) + " crashes", counted(setup.restarts, "restart"),
               setup.max_ballot, options.detector);
    for (const auto& line : found.assumptions) say("  {}\n", line);
    say("\n{}, {} generated in {:.2f} s ({}/s), depth {}, {} MiB\n", counted(found.report.states, "distinct state"), count_text(found.report.generated), found.report.seconds,
               count_text(static_cast<std::uint64_t>(static_cast<double>(found.report.generated) / std::max(found.report.seconds, 1e-9))), found.report.depth, found.report.memory_bytes >> 20);
    say("{:.2f} s in total\n", found.seconds);
    say("{}\n", found.report.complete ? "complete within this budget" : "NOT complete: " + found.report.stopped);
    for (const auto& line : found.reductions) say("  state reduction: {}\n", line);
    if (found.states_unrenamed > 0) say("  {} without symmetry reduction\n", counted(found.states_unrenamed, "state"));
    if (walks.walks > 0)
        say("{}, {} in {:.1f} s from seed {}; {} reached a decision at every node; {} of single nodes visited; {} checked against all "
            "invariants; random walks are never exhaustive{}\n", counted(walks.walks, "random walk"), counted(walks.steps, "step"),
                   walks.seconds, options.explore.walks.seed, count_text(walks.decided), counted(walks.local_states, "state"), count_text(walks.judged), walks.stopped.empty() ? "" : "; " + walks.stopped);
    if (found.classified) say("{} with a blocked node\n", counted(found.blocked_states, "state"));
    else if (!options.explore.saga) say("blocking not analysed: {}\n", found.report.complete ? "too many states" : "the search is not complete");
    if (found.beyond_states > 0)
        say("{} more in which a decision needs a ballot above {}; these were not explored further\n", count_text(found.beyond_states), setup.max_ballot);
    for (const auto& one : found.blocking) say("  {} in {}; unblocked by: {}\n", one.who, counted(one.states, "state"), one.freed_by);
    if (!options.explore.saga) print(found.advisor);
    if (found.violations.empty()) say("no violations\n");
    for (const auto& one : found.violations) {
        say("\n{} is violated after {}:\n", one.invariant, counted(one.steps.size(), "step"));
        for (std::size_t i = 0; i < one.steps.size(); ++i) say("{:4}  {}\n", i + 1, one.steps[i]);
        if (one.shortest) say("this is a shortest counterexample\n");
        else if (found.likely_states > 0) say("this counterexample may not be the shortest: a guided search found it among {}; "
                                              "--shortest finds a shortest one, which can take minutes\n", counted(found.likely_states, "state"));
        else if (!one.steps.empty()) say("this counterexample may not be the shortest: a random walk found it\n");
    }
}

}  // namespace

void add_explore_command(CLI::App& app, Context& context) {
    auto* command = app.add_subcommand("explore", "model-check a protocol's implementation: explore every reachable state within a "
                                                  "budget");
    auto options = std::make_shared<ExploreFlags>();
    auto& setup = options->explore.setup;
    setup.participants = 2;
    options->explore.advisor_states_max = simulation::explore::advisor_states_default;
    command->add_option("--protocol", setup.protocol.name, "the commit protocol, or a deliberately broken variant")->type_name("NAME")->capture_default_str();
    command->add_option("--participants", setup.participants, "the number of participants, 1 to 6")->type_name("N")->capture_default_str();
    command->add_option("--faults", setup.faults, "the number of failures to tolerate, with 2F+1 acceptors or replicas")->type_name("F")->capture_default_str();
    command->add_flag("--colocated", setup.colocated, "run the acceptors or replicas on participant nodes");
    command->add_option("--crashes", setup.crashes, "the total for all nodes, at most 15")->type_name("K")->capture_default_str();
    command->add_option("--restarts", setup.restarts, "the total for all nodes, at most 15")->type_name("R")->capture_default_str();
    command->add_flag("--partitions", options->explore.partitions, "allow permanent message loss; always on without a perfect detector, "
                                                                   "and not available with one");
    command->add_option("--max-ballot", setup.max_ballot, "the highest election, ballot or term to start")->type_name("B")->capture_default_str();
    command->add_option("--detector", options->detector, "perfect: accurate failure reports and lossless links; none: any report at any "
                                                         "time")->type_name("KIND")->capture_default_str();
    command->add_flag("--cooperative", setup.protocol.cooperative, "enable cooperative termination: in-doubt branches query each other");
    command->add_flag("--read-only", setup.read_only_votes, "make the last branch vote READ-ONLY; a single branch may be read-only or "
                                                            "not");
    command->add_option("--readers", setup.readers, "with --read-only, the number of read-only branches, counted from the last")->option_text("K=1");
    command->add_flag("--lying-disks", setup.lying_disks, "let a crash lose writes that the disk had confirmed (outside the failure "
                                                          "model)");
    command->add_flag("--exact", options->explore.exact, "disable state reduction: slower, with far more states and the same verdict");
    command->add_flag("--shortest", options->explore.shortest, "skip the guided search and find a shortest counterexample, however long "
                                                               "it takes");
    command->add_option("--walks", options->explore.walks.walks, "the number of random walks after the search; they can go deeper, but "
                                                                 "are not exhaustive")->type_name("N")->capture_default_str();
    command->add_option("--seed", options->explore.walks.seed, "the seed for the random walks")->type_name("N")->capture_default_str();
    command->add_option("--output", options->out, "write the counterexample to this file, as a scenario for `simulate`")->type_name("FILE");
    command->add_option("--mutant", setup.protocol.name, "a deliberately broken protocol variant, instead of --protocol")->type_name("M");
    command->add_option("--advisor-states", options->explore.advisor_states_max, "the state limit for checking the advisor (2000000 if "
                                                                                 "--faults is above 0); 0 skips the check")->type_name("N")->capture_default_str();
    command->add_option("--max-memory-gib", options->memory_gib, "the memory limit, at which the search stops and is reported as "
                                                                 "incomplete")->type_name("G")->capture_default_str();
    auto* saga = command->add_option("--saga", options->saga, "explore a saga instead of a protocol, with two crashes unless you give --crashes")
                     ->type_name("VARIANT")
                     ->check(CLI::IsMember(std::vector<std::string>(simulation::saga_variant_names.begin(), simulation::saga_variant_names.end())));
    command->footer("Exit code 1: a violation or unsound advice was found. The trace is printed, with a note on whether it is a shortest one.\n"
                    "Advice is unsound if it calls an unsafe action safe, and incomplete if it calls a determined outcome undetermined.\n"
                    "A broken variant sets the participants, faults, crashes and restarts that it needs to fail, unless you give them.");
    // A counter-example fails where it has room to: what nobody has chosen is chosen so.
    command->callback([&context, options, command, saga] {
        auto& asked = options->explore.setup;
        if (saga->count() > 0 && command->count("--crashes") == 0) asked.crashes = 2;
        for (const CLI::Option* given : command->parse_order())
            if (const std::string name = given->get_name(); saga->count() > 0 && given != saga && name != "--crashes" && name != "--output")
                return context.fail(base::invalid_argument(name + " does not apply to --saga"));
        const auto protocol = commit::find_protocol(asked.protocol.name);
        if (const auto fails = protocol.ok() ? (*protocol)->refuted : commit::Refuted{}; fails.participants > 0) {
            if (command->count("--participants") == 0) asked.participants = fails.participants;
            if (command->count("--faults") == 0) asked.faults = fails.faults;
            if (command->count("--crashes") == 0) asked.crashes = fails.crashes;
            if (command->count("--restarts") == 0) asked.restarts = fails.crashes;
        }
        // With several managers the advisor's search is exact and does not complete, so it gives up sooner.
        if (asked.faults > 0 && command->count("--advisor-states") == 0) options->explore.advisor_states_max = 2'000'000;
        run(context, *options);
    });
}

}  // namespace indoubt::cli
