// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=600
// No protocol tolerates a disk that loses acknowledged writes. The run reports the loss, the actual outcome of the payment, and the
// violated invariants.
#include "base/prng.h"
#include "engine/commit/machine.h"
#include "support/test_main.h"
#include "verify/simulation/cut_clusters.h"
#include "verify/simulation/explore/cluster_model.h"
#include "verify/simulation/explore/way.h"

using namespace indoubt;
namespace explore = simulation::explore;

class LyingDisksTest : public QObject {
    Q_OBJECT

    static std::string line(const std::string& what) { return "moves { " + what + " }\n"; }
    static std::string sync(const std::string& node) { return line("sync: \"" + node + "\""); }
    static std::string deliver(const std::string& message, const std::string& from, const std::string& to) {
        return line("deliver { message: \"" + message + "\" from: \"" + from + "\" to: \"" + to + "\" }");
    }
    static std::string lie(const std::string& node, int records) {
        return line("crash { node: \"" + node + "\" lost: " + std::to_string(records) + " }") + line("restart: \"" + node + "\"") +
               sync(node);
    }

    // T has received YES from all participants, and its decision is waiting for the disk.
    static std::string voted(const std::string& protocol) {
        std::string text = tests::text_of({protocol, 3});
        text.replace(text.find("at_ms: 10"), 9, "at_ms: 0");
        for (const std::string node : {"A", "B", "C"})
            text += deliver("PREPARE", "T", node) + line("vote { node: \"" + node + "\" vote: \"YES\" }") + sync(node) +
                    deliver("YES", node, "T");
        return text;
    }
    static std::string reported(const std::string& outcome) {
        std::string text;
        for (const std::string node : {"A", "B", "C"}) text += deliver(outcome, "T", node);
        for (const std::string node : {"A", "B", "C"}) text += sync(node);
        return text;
    }

    static simulation::ScenarioResult run(const std::string& text) {
        auto result = simulation::run_scenario(text, "lying disk");
        if (!result) qFatal("%s", result.error().message.c_str());
        return std::move(result).value();
    }

    static bool holds(const simulation::ScenarioResult& result, std::string_view name) {
        return std::any_of(result.invariants.begin(), result.invariants.end(),
                           [&](const auto& check) { return check.name == name && check.holds; });
    }

  private slots:
    void a_branch_that_lost_its_yes_splits_the_payment_data() {
        QTest::addColumn<QString>("who");
        QTest::addColumn<QString>("lost");
        QTest::newRow("a creditor's bank") << "B"
                                           << "B's disk lost PREPARED, which it had reported as synced";
        QTest::newRow("the payer's bank") << "A"
                                          << "A's disk lost PREPARED, which it had reported as synced";
        QTest::newRow("two banks") << "BC"
                                   << "C's disk lost PREPARED, which it had reported as synced";
    }
    void a_branch_that_lost_its_yes_splits_the_payment() {
        QFETCH(QString, who);
        QFETCH(QString, lost);
        std::string text = voted("2pc");
        for (const QChar node : who) text += lie(QString(node).toStdString(), 1);
        const auto result = run(text + sync("T") + reported("COMMIT"));
        QCOMPARE(result.transactions.front().outcome, std::string("mixed"));
        QCOMPARE(result.transactions.front().nodes.front().state, std::string("committed"));
        for (const std::string node : {"A", "B", "C"}) {
            const bool lied = who.contains(QString::fromStdString(node));
            QCOMPARE(tests::at_node(result, node)->state, std::string(lied ? "none" : "committed"));
            QVERIFY(!tests::at_node(result, node)->blocked);
        }
        QCOMPARE(result.fallen.size(), static_cast<std::size_t>(who.size()));
        QCOMPARE(QString::fromStdString(result.fallen.back()), lost);
        QVERIFY(!result.good() && !holds(result, "Conservation") && !holds(result, "Log before send"));
    }
    void a_coordinator_that_lost_its_decision_decides_again() {
        const std::string text = voted("2pc") + sync("T") + deliver("COMMIT", "T", "A") + sync("A") + lie("T", 1) + sync("T") +
                                 deliver("ABORT", "T", "B") + deliver("ABORT", "T", "C") + sync("B") + sync("C");
        const auto result = run(text);
        QCOMPARE(result.transactions.front().outcome, std::string("mixed"));
        QCOMPARE(result.transactions.front().nodes.front().state, std::string("aborted"));
        QCOMPARE(tests::at_node(result, "A")->state, std::string("committed"));
        QCOMPARE(tests::at_node(result, "B")->state, std::string("aborted"));
        QCOMPARE(result.fallen, std::vector<std::string>{"T's disk lost COMMIT, which it had reported as synced"});
        QVERIFY(!holds(result, "TCConsistent") && !holds(result, "Stability"));
    }
    void a_loss_before_the_decision_is_harmless_if_the_payment_aborts() {
        const auto result = run(voted("2pc-pa") + lie("B", 1) + line("crash { node: \"T\" }") + line("restart: \"T\"") + sync("T"));
        QCOMPARE(tests::at_node(result, "B")->state, std::string("none"));
        QCOMPARE(result.fallen.size(), std::size_t{1});
        QVERIFY(result.transactions.front().outcome != "mixed" && holds(result, "Conservation"));
    }

    // Random runs of every protocol with disks that lose acknowledged writes. Each runs to its end and reports its violations.
    void every_protocol_reports_what_its_disks_lost_data() {
        QTest::addColumn<QString>("protocol");
        for (const commit::Protocol& protocol : commit::protocols())
            if (protocol.payments)
                QTest::newRow(std::string(protocol.name).c_str())
                    << QString::fromUtf8(protocol.name.data(), static_cast<qsizetype>(protocol.name.size()));
    }
    void every_protocol_reports_what_its_disks_lost() {
        QFETCH(QString, protocol);
        explore::ClusterSetup setup;
        setup.protocol.name = protocol.toStdString();
        setup.participants = 2;
        setup.faults = protocol.startsWith("paxos") || protocol.startsWith("raft") ? 1 : 0;
        setup.crashes = setup.restarts = 2;
        setup.lying_disks = true;
        explore::ClusterModel model(setup);
        base::Prng prng(15);
        explore::Successors next(model.words());
        int lied = 0, broken = 0;
        for (int walk = 0; walk < 150; ++walk) {
            next.clear();
            model.initial(next);
            std::vector<std::uint32_t> state(next.state(0), next.state(0) + model.words()), way;
            for (int step = 0; step < 60; ++step) {
                next.clear();
                model.successors(state.data(), next);
                if (next.size() == 0) break;
                const std::size_t choice = prng.below(next.size());
                way.push_back(next.action(choice));
                state.assign(next.state(choice), next.state(choice) + model.words());
            }
            const bool lies = std::any_of(way.begin(), way.end(), [](std::uint32_t packed) {
                const explore::Action action = explore::ClusterModel::unpack(packed);
                return action.move == explore::Move::crash && action.with > explore::crash_lost;
            });
            if (!lies) continue;
            const auto result = run(explore::scenario_text(model, way, "a disk lies"));
            lied += result.fallen.empty() ? 0 : 1;
            broken += result.good() ? 0 : 1;
        }
        qInfo("%s: disks lied in %d ways, %d of them broke an invariant", qPrintable(protocol), lied, broken);
        QVERIFY(lied > 20);
    }
};
INDOUBT_TEST(LyingDisksTest);
#include "lying_disks_test.moc"
