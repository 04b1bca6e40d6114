// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=600
// "Blocked" means that the wait will not end without a repair. After a long time without one, exactly the branches that are still in doubt
// must be reported as blocked. Checked in every protocol, for links cut in one direction, in both, or for one kind of message.
#include "base/prng.h"
#include "engine/commit/machine.h"
#include "support/test_main.h"
#include "verify/checks/rules.h"
#include "verify/simulation/cut_clusters.h"
#include "verify/simulation/seed.h"

using namespace indoubt;
using tests::branch_name;

class StuckIsBlockedTest : public QObject {
    Q_OBJECT

    static std::vector<std::string> managers_of(int faults) {
        std::vector<std::string> names = {"T"};
        for (int i = 2; i <= 2 * faults + 1; ++i) names.push_back("T" + std::to_string(i));
        return names;
    }

    // A random permanent fault on the link from one node to another.
    static std::string trouble(base::Prng& prng, const std::string& from, const std::string& to) {
        static constexpr const char* said[] = {"COMMIT", "ABORT",       "INQUIRY",    "UNDECIDED", "STATE-REPORT",
                                               "MOVE",   "PEER-ANSWER", "PRE-COMMIT", "1B",        "any"};
        const std::string ends = " from " + from + " to " + to;
        switch (prng.below(6)) {
            case 0:
            case 1:
                return "cut " + from + " and " + to;
            case 2:
                return "cut " + from + " to " + to;
            case 3:
                return std::string("drop ") + said[prng.below(std::size(said))] + ends + " always";
            case 4:
                return std::string("hold ") + said[prng.below(std::size(said))] + ends + " always";
            default:
                return std::string("delay 20s ") + said[prng.below(std::size(said))] + ends;
        }
    }

    // The first run in which a branch is misclassified, or empty if there is none.
    static QString wrong_in(const tests::CutCluster& cluster, int& stuck, int& ended) {
        const auto result = simulation::run_scenario(tests::text_of(cluster), "cut");
        if (!result) return QString::fromStdString(result.error().message);
        const std::string replay = "\n" + tests::text_of(cluster);  // for `indoubtctl simulate FILE`
        for (const auto& check : result->invariants)
            if (!check.holds && (check.name == "Blocked label" || commit::find_protocol(cluster.protocol).value()->assumptions.empty()))
                return QString::fromStdString(check.name + ": " + check.why + replay);
        for (int i = 0; i < cluster.participants; ++i) {
            const auto* branch = tests::at_node(*result, branch_name(i));
            if (!branch) continue;
            ++(tests::waits(*branch) ? stuck : ended);
            if (branch->blocked != tests::waits(*branch))
                return QString::fromStdString(branch_name(i) + " is " + branch->state +
                                              (branch->blocked ? " and called blocked" : " and not called blocked") + replay);
        }
        return {};
    }

  private slots:
    // The coordinator has just restarted and not yet read its records, or a crash lost its PRE-COMMITTED before it was durable.
    void a_coordinator_that_has_just_restarted_does_not_unblock_a_branch() {
        for (const std::uint64_t seed : {2'002'027, 2'007'294, 2'008'714}) {
            simulation::SeedOptions options;
            options.protocol = "3pc-e3pc";
            const auto report = simulation::run_seed(seed, options);
            QVERIFY2(report.good(), report.failure().c_str());
        }
    }
    void eventually_exactly_the_branches_in_doubt_are_blocked_data() {
        QTest::addColumn<QString>("protocol");
        for (const commit::Protocol& protocol : commit::protocols())
            if (protocol.payments && protocol.assumptions.empty())  // a protocol that assumes no cuts guarantees nothing under them
                QTest::newRow(std::string(protocol.name).c_str())
                    << QString::fromUtf8(protocol.name.data(), static_cast<qsizetype>(protocol.name.size()));
    }
    void eventually_exactly_the_branches_in_doubt_are_blocked() {
        QFETCH(QString, protocol);
        const auto& rules = checks::rules_of(protocol.toStdString());
        base::Prng prng(20);
        int stuck = 0, ended = 0;
        for (int run = 0; run < 300; ++run) {
            tests::CutCluster cluster{protocol.toStdString(),
                                      static_cast<int>(2 + prng.below(4)),
                                      0,
                                      {},
                                      600'000,
                                      prng.chance(300),
                                      static_cast<int>(prng.chance(400) ? 0 : prng.between(10, 14))};
            if (rules.decides_elsewhere) cluster.faults = static_cast<int>(prng.below(3));
            std::vector<std::string> nodes = managers_of(cluster.faults);
            for (int i = 0; i < cluster.participants; ++i) nodes.push_back(branch_name(i));
            const std::uint64_t worse = prng.between(50, 500);
            for (std::size_t a = 0; a < nodes.size(); ++a)
                for (std::size_t b = 0; b < a; ++b)
                    if (prng.chance(static_cast<std::uint32_t>(worse)))
                        cluster.rules.push_back(prng.chance(500) ? trouble(prng, nodes[a], nodes[b]) : trouble(prng, nodes[b], nodes[a]));
            if (prng.chance(400))
                cluster.rules.push_back(std::string("crash after ") + (prng.chance(500) ? "receive YES" : "send COMMIT 1 of 2") + " at T");
            const QString wrong = wrong_in(cluster, stuck, ended);
            QVERIFY2(wrong.isEmpty(), qPrintable(QString("run %1: ").arg(run) + wrong));
        }
        qInfo("%s: %d branches stuck, %d ended", qPrintable(protocol), stuck, ended);
        QVERIFY(stuck > 0 && ended > 0);
    }
    void a_commit_that_never_arrives_blocks_its_branch_alone() {
        for (const char* rule :
             {"drop COMMIT from T to B always", "cut T to B", "hold COMMIT from T to B always", "delay 1000s COMMIT from T to B"}) {
            const auto result = simulation::run_scenario(tests::text_of({"2pc", 3, 0, {rule}}), "one way");
            QVERIFY2(result.ok(), result ? "" : result.error().message.c_str());
            const bool voted = std::string(rule) != "cut T to B";  // otherwise it never received PREPARE
            QCOMPARE(tests::at_node(*result, "B")->blocked, voted);
            QCOMPARE(tests::at_node(*result, "A")->blocked, false);
            QCOMPARE(result->transactions.front().blocked, voted);
        }
        // A message that is lost only a limited number of times is resent.
        const auto result = simulation::run_scenario(tests::text_of({"2pc", 3, 0, {"drop COMMIT from T to B times 3"}}), "three times");
        QVERIFY(result.ok() && !result->transactions.front().blocked);
        QCOMPARE(tests::at_node(*result, "B")->state, std::string("committed"));
    }
};
INDOUBT_TEST(StuckIsBlockedTest);
#include "stuck_is_blocked_test.moc"
