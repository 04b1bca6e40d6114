// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/seed.h"

#include <algorithm>

#include "base/shell_command.h"
#include "verify/simulation/fault_plan.h"
#include "verify/simulation/feed_check.h"
#include "verify/simulation/labels.h"
#include "verify/simulation/operators.h"
#include "verify/simulation/scheduler.h"
#include "verify/simulation/seed_account_lifecycles.h"
#include "verify/simulation/seed_clearing.h"
#include "verify/simulation/seed_cards.h"
#include "verify/simulation/seed_dated.h"
#include "verify/simulation/seed_external_accounts.h"
#include "verify/simulation/seed_payments.h"

namespace indoubt::simulation {

namespace {

constexpr std::int64_t trouble_from_ns = 120 * ms, heal_ns = 4500 * ms;
constexpr std::int64_t liveness_bound_ns = 60'000 * ms;

struct Run : SeedReport {
    checks::CheckContext context;
    std::string feed_problem;
};

WorldSetup setup_of(std::uint64_t seed, base::Prng& prng, const SeedOptions& options) {
    WorldSetup setup;
    setup.seed = base::mix64(seed ^ 0x5eedULL);
    const std::uint64_t count = 2 + prng.below(4);
    for (std::uint64_t i = 0; i < count; ++i) setup.participants.push_back(NodeId::of(std::string(1, static_cast<char>('A' + i))));
    for (std::uint64_t i = 0; options.external_accounts && i < count; i += 2) setup.external_accounts.push_back(setup.participants[i]);
    setup.protocol.name = options.protocol;
    setup.loses_disks = options.lost_disks > 0;
    setup.protocol.cooperative = prng.chance(400);
    setup.busy_index = seed % 3 == 0;
    setup.spreads_payments = true;
    if (const auto protocol = commit::find_protocol(options.protocol); protocol && (*protocol)->opens) setup.faults = prng.chance(700) ? 1 : prng.chance(300) ? 2 : 0;
    if (const auto protocol = commit::find_protocol(options.protocol); protocol && (*protocol)->make_group) {  // mostly three managers; small logs, so that lives of seconds compact them
        setup.faults = prng.chance(800) ? 1 : prng.chance(500) ? 2 : 0;
        setup.raft_compact_entries = static_cast<std::uint64_t>(prng.between(4, 40));
        setup.raft_keep_entries = static_cast<std::uint64_t>(prng.between(8, 80));
        setup.reports_failures = prng.chance(500);  // as live: a replica whose leader is reported down need not ask it first
    }
    return setup;
}

void play(Run& run, World& world, base::Prng& prng, std::uint64_t seed, const SeedOptions& options) {
    Scheduler& scheduler = world.scheduler();
    Clients clients(world, prng, run.coverage);
    Operators operators(world, prng, run.coverage);
    operators.clients = &clients;
    FaultPlan faults(world, prng, run.coverage, operators);
    const std::vector<NodeId>& participants = world.participants();

    run.context.managers = world.managers();
    const Trouble trouble{trouble_from_ns, heal_ns};
    const auto midnight_ns = midnight_of(seed, trouble);
    if (midnight_ns) world.set_midnight(*midnight_ns);
    for (const NodeId node : world.nodes()) world.start(node);
    if (!world.run_until(20 * ms)) return;
    for (const NodeId node : participants) world.open_accounts(node, seed_accounts(node));
    Treasurer treasurer(world, run.coverage);
    const bool counts = clears(seed) && options.lost_disks == 0 && !options.external_accounts;
    if (counts) treasurer.open_accounts(Treasurer::means_in(seed));
    const bool cards = options.lost_disks == 0 && (has_cards(seed) || options.clerks_ignore_numbers);
    if (cards)
        for (const NodeId node : participants) world.open_accounts(node, card_accounts(node));
    if (!world.run_until(100 * ms)) return;

    run.payments = static_cast<std::uint64_t>(prng.between(20, 30));
    const std::int64_t rush_ms = prng.between(200, 3000);  // some seeds are busy, some are calm
    for (std::uint64_t i = 0; i < run.payments; ++i) {
        events::PaymentPtr payment = std::make_shared<const events::Payment>(seed_payment(prng, participants, i + 1));
        if (counts) payment = treasurer.counted(std::move(payment));
        clients.plan(trouble_from_ns + prng.between(0, rush_ms) * ms, payment);
    }
    plan_account_lifecycles(world, run.coverage, seed, trouble);
    if (cards) plan_cards(world, run.coverage, seed, trouble, options.clerks_ignore_numbers ? Numbers::ignored : Numbers::kept);
    if (midnight_ns) plan_dated(world, clients, run.coverage, seed, trouble, *midnight_ns);
    if (options.plan_more) options.plan_more(world);
    if (options.faults) {
        plan_accounts_faults(world, prng, heal_ns);
        run.faults = static_cast<std::uint64_t>(prng.between(5, 11));
        for (std::uint64_t i = 0; i < run.faults; ++i) faults.plan(trouble_from_ns, 3500 * ms);
        if (prng.chance(500))
            for (std::int64_t i = prng.between(1, 5); i > 0; --i) operators.plan(prng.between(trouble_from_ns / ms, heal_ns / ms) * ms);
    }
    for (std::uint64_t i = prng.below(4); i > 0; --i)  // somebody changes how the debits of an account wait, while some do
        scheduler.at(trouble_from_ns + prng.between(0, rush_ms) * ms, [&run, &world, &prng, &participants] {
            const NodeId node = participants[prng.below(participants.size())];
            const auto lines = seed_accounts(node);
            const bool alone = prng.chance(500);  // Compilers evaluate arguments in different orders, so a call may have only one draw.
            if (world.set_account(node, lines[prng.below(lines.size())].name(), {.alone = alone})) ++run.coverage.faults["account set"];
        });
    for (std::int64_t at = trouble_from_ns + 300 * ms; counts && at < heal_ns; at += 700 * ms) treasurer.plan(at);
    if (options.lost_disks > 0) {
        const std::int64_t at = prng.between(trouble_from_ns / ms, 3500) * ms;
        const NodeId one = world.nodes()[prng.below(participants.size() + world.managers().size())];  // Never etcd, which is last.
        faults.lose_disk(at, one);
        if (options.lost_disks > 1) faults.lose_disk(at, one == world.coordinator() ? participants.front() : world.coordinator());
    }
    for (int i = 0; i < 4; ++i) {
        scheduler.at(prng.between(trouble_from_ns / ms, heal_ns / ms) * ms + 1, [&] {
            for (checks::BlockedLabel& label : label_branches(world)) {
                if (options.distort_label) label.shown = options.distort_label(label.shown);
                run.context.labels.push_back(std::move(label));
            }
        });
    }
    if (!world.run_until(heal_ns)) return;
    run.troubled_ns = world.now_ns();
    faults.heal();
    run.context.healed_hlc = epoch_ns + heal_ns;
    run.context.liveness_bound_ns = liveness_bound_ns;
    if (!world.run_until_quiet(heal_ns + liveness_bound_ns)) return;
    for (int i = 0; counts && i < 6; ++i) {  // what is left is closed and settled, too
        treasurer.plan(world.now_ns() + 100 * ms);
        if (!world.run_until_quiet(world.now_ns() + liveness_bound_ns)) return;
    }
    operators.forget_all();
    world.run_until_quiet(world.now_ns() + 5000 * ms);
    if (midnight_ns) world.run_until_quiet(world.now_ns() + 1'800'000 * ms);  // what was hindered on its day is tried again after minutes
    if (!options.external_accounts) return;
    world.recover_accounts();
    world.run_until_quiet(world.now_ns() + 5000 * ms);
    for (const NodeId node : participants)
        if (const auto* accounts = world.accounts(node)) run.coverage.merge(accounts->coverage());
}

Run run_once(std::uint64_t seed, const SeedOptions& options) {
    base::Prng prng(seed);
    Run run;
    World world(setup_of(seed, prng, options));
    for (const NodeId node : world.nodes()) world.disk(node).keeps_all = true;
    play(run, world, prng, seed, options);
    if (options.lost_disks == 0) run.feed_problem = check_feed(world, {seed});  // a lost disk can leave payments in doubt
    run.problem = world.problem().empty() ? compare_accounts(world) : world.problem();
    if (options.at_end) options.at_end(world);
    run.trace = world.take_trace();
    return run;
}

}  // namespace

std::uint64_t trace_hash(const std::vector<events::Event>& trace) {
    base::Hasher hasher;
    for (const events::Event& event : trace) hasher.add(events::hash_value(event));
    return hasher.add(trace.size()).value();
}

SeedReport run_seed(std::uint64_t seed, const SeedOptions& options) {
    Run run = run_once(seed, options);
    SeedReport& report = run;
    report.seed = seed;
    report.protocol = options.protocol;
    report.external_accounts = options.external_accounts;
    report.trace_hash = trace_hash(run.trace);
    report.events = run.trace.size();
    if (options.check_determinism) run.context.trace_hashes = {report.trace_hash, trace_hash(run_once(seed, options).trace)};
    report.checks = checks::check_all(run.trace, run.context);
    for (const auto& check : report.checks) report.coverage.checks[check.name] += check.checked;
    for (const auto& event : run.trace) {
        if (event.kind != events::EventKind::decide || !event.note()) continue;
        ++(event.note()->outcome == events::Outcome::commit ? report.committed : report.aborted);
    }
    if (report.problem.empty() && report.committed + report.aborted == 0) report.problem = "nothing was decided: no payment was "
                                                                                           "accepted under " + options.protocol;
    if (report.good()) report.problem = run.feed_problem;  // the feed relies on consistency and liveness
    if (!options.keep_trace && report.good()) report.trace = std::vector<events::Event>();
    return std::move(report);
}

bool SeedReport::good() const {
    return problem.empty() && std::all_of(checks.begin(), checks.end(), [](const auto& check) { return check.holds; });
}

std::string SeedReport::failure() const {
    if (good()) return {};
    std::string text;
    if (!problem.empty()) text += problem + "\n";
    for (const auto& check : checks) {
        if (check.holds) continue;
        text += check.name + ": " + check.why.english();
        if (check.event) text += " (event " + check.event->node.name() + "." + std::to_string(check.event->incarnation) + "." + std::to_string(check.event->seq) + ")";
        text += "\n";
    }
    return text + "replay: " + base::command_text("indoubtctl simulate --protocol {} --seed {}", protocol, seed) + (external_accounts ? " --external-accounts\n" : "\n");
}

}  // namespace indoubt::simulation
