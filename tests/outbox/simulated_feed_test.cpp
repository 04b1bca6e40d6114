// SPDX-License-Identifier: GPL-3.0-or-later
// The feed of simulated runs, which include crashes, forced outcomes, compensations and lost disks.
#include <map>

#include "messaging/outbox/cloud_event.h"
#include "messaging/outbox/reader.h"
#include "support/test_main.h"
#include "verify/simulation/feed_check.h"
#include "verify/simulation/lost_disks.h"

using namespace indoubt;

namespace {

using Facts = std::vector<outbox::Fact>;
using outbox::Type;

std::uint64_t feed_seeds() { return static_cast<std::uint64_t>(std::max(25, qEnvironmentVariableIntValue("INDOUBT_FEED_SEEDS"))); }

struct CheckedFeed {
    std::string problem, json;
    Facts facts;
};

CheckedFeed checked_feed(simulation::World& world, std::uint64_t restart_one_in) {
    CheckedFeed feed;
    feed.problem = simulation::check_feed(world, {0, restart_one_in, [&feed](Facts& facts) { feed.facts = facts; }});
    const outbox::Encoding encoding{1, [](base::NodeId, const std::string& name) { return name; }, true};
    for (const auto& fact : feed.facts) feed.json += outbox::cloud_event(fact, encoding).json;
    return feed;
}

std::string problem_with(const std::function<void(Facts&)>& defect) {
    std::string problem;
    simulation::SeedOptions options;
    options.at_end = [&](simulation::World& world) { problem = simulation::check_feed(world, {.distort = defect}); };
    simulation::run_seed(1, options);
    return problem;
}

Facts::iterator first_fact(Facts& facts, Type type) {
    const auto found = std::ranges::find(facts, type, &outbox::Fact::type);
    INDOUBT_CHECK(found != facts.end(), "the run has an event of this type");
    return found;
}

}  // namespace

class SimulatedFeedTest : public QObject {
    Q_OBJECT
  private slots:
    void every_position_continues_with_the_same_bytes() {
        std::set<std::string_view> seen;
        for (const auto& protocol : commit::protocols()) {
            int checked = 0;
            for (std::uint64_t seed = 1; seed <= feed_seeds(); ++seed) {
                CheckedFeed continuous, restarted;
                simulation::SeedOptions options;
                options.protocol = protocol.name;
                options.at_end = [&](simulation::World& world) {
                    continuous = checked_feed(world, 1'000'000'000);
                    restarted = checked_feed(world, 1);
                };
                const auto report = simulation::run_seed(seed, options);
                const std::string run = options.protocol + ", seed " + std::to_string(seed) + ": ";
                QVERIFY2(continuous.json == restarted.json, run.c_str());
                if (!std::ranges::all_of(report.checks, &checks::CheckResult::holds)) continue;  // Some protocols are unsafe by design.
                QVERIFY2(restarted.problem.empty(), (run + restarted.problem).c_str());
                ++checked;
                for (const auto& fact : restarted.facts)
                    seen.insert(fact.type == Type::branch_booked ? outbox::booking_cause(*fact.record) : short_name(fact.type));
            }
            QVERIFY2(checked > 0 || protocol.name.starts_with("x-"), std::string(protocol.name).c_str());
        }
        for (const char* kind : {"payment.committed", "payment.aborted", "branch.forced", "branch.damaged", "request.refused",
                                 "account.changed", "decision", "forced", "compensation"})
            QVERIFY2(seen.contains(kind), kind);
    }

    void the_invariant_holds_after_a_repair() {
        int checked = 0;
        for (const char* protocol : {"2pc-pa", "2pc-pc", "paxos-commit", "raft-2pc"})
            for (std::uint64_t seed = 1; seed <= feed_seeds(); ++seed) {
                simulation::SeedOptions options;
                options.protocol = protocol;
                options.lost_disks = 1;
                options.at_end = [&](simulation::World& world) {
                    const CheckedFeed feed = checked_feed(world, 3);
                    const std::string run = options.protocol + ", seed " + std::to_string(seed) + ": " + feed.problem;
                    QVERIFY2(!feed.facts.empty(), run.c_str());
                    if (!tests::gained(world)) return;  // A payment may still be in doubt.
                    QVERIFY2(feed.problem.empty(), run.c_str());
                    checked += std::ranges::count(feed.facts, Type::log_lost, &outbox::Fact::type) > 0 ? 1 : 0;
                };
                simulation::run_seed(seed, options);
            }
        QVERIFY(checked >= 20);
    }

    void the_invariant_finds_defects() {
        using enum Type;
        QCOMPARE(problem_with([](Facts&) {}), std::string());
        const std::vector<std::pair<const char*, std::function<void(Facts&)>>> defects = {
            {"has no payment.committed", [](Facts& facts) { facts.erase(first_fact(facts, payment_committed)); }},
            {"appears twice", [](Facts& facts) { facts.push_back(*first_fact(facts, payment_committed)); }},
            {"describes no committed payment", [](Facts& facts) { first_fact(facts, payment_aborted)->type = payment_committed; }},
            {"describes a committed payment", [](Facts& facts) { first_fact(facts, payment_committed)->type = payment_aborted; }},
            {"wrong legs", [](Facts& facts) { first_fact(facts, payment_committed)->origin = first_fact(facts, payment_aborted)->origin; }},
            {"but its balance is", [](Facts& facts) { facts.erase(first_fact(facts, branch_booked)); }},
            {"but its balance is", [](Facts& facts) { facts.erase(first_fact(facts, account_changed)); }},
        };
        for (const auto& [expected, defect] : defects) QVERIFY2(problem_with(defect).find(expected) != std::string::npos, expected);
    }
};

INDOUBT_TEST(SimulatedFeedTest);
#include "simulated_feed_test.moc"
