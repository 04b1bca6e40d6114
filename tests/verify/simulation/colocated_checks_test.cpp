// SPDX-License-Identifier: GPL-3.0-or-later
// Where a branch and a manager share a node, what they tell each other is no message. The invariants know that, and still find out
// whoever does without what should have been told.
#include <algorithm>
#include <functional>

#include "verify/checks/check.h"
#include "verify/simulation/shape.h"
#include "verify/simulation/world.h"
#include "support/nodes.h"
#include "support/test_main.h"

using namespace indoubt;
using events::EventKind;
using events::RecordKind;

class ColocatedChecksTest : public QObject {
    Q_OBJECT
    using Life = std::vector<events::Event>;

    // One payment over A, whose node coordinates, and B, whose node is an acceptor too.
    static Life life(bool a_refuses) {
        simulation::WorldSetup setup;
        setup.shape = std::make_shared<const events::ClusterShape>(simulation::make_shape({{"paxos-commit", false}, 2, 1, true}));
        simulation::World world(setup);
        const auto eur = base::Currency::of("EUR");
        for (const auto node : world.nodes()) world.start(node);
        world.run_until(1000 * simulation::ms);
        for (const auto node : {tests::A, tests::B}) world.open_accounts(node, {{"rich", "", eur, 1'000'000, -1}, {"poor", "", eur, 0, -1}});
        world.run_until(1500 * simulation::ms);
        auto payment = std::make_shared<events::Payment>();
        payment->idempotency_key = "INV-1";
        payment->amount = {100, eur};
        payment->legs = {{tests::A, events::LegKind::debit, a_refuses ? "poor" : "rich", {100, eur}}, {tests::B, events::LegKind::credit, "poor", {100, eur}}};
        world.submit(payment, std::nullopt, {});
        world.run_until_quiet(20'000 * simulation::ms);
        return world.take_trace();
    }
    static std::string broken(const Life& life) {
        checks::CheckContext context;
        context.managers = {tests::A, tests::B, tests::T3};
        for (const auto& result : checks::check_all(life, context))
            if (!result.holds) return result.name + ": " + result.why;
        return {};
    }
    // These events never happened: their places stay, and say nothing.
    static Life without(Life life, const std::function<bool(const events::Event&)>& which) {
        for (auto& event : life)
            if (which(event)) event.kind = EventKind::note, event.payload = std::make_shared<const events::Note>();
        return life;
    }
    static bool record_at(const events::Event& event, base::NodeId node, RecordKind kind, bool coordinator) {
        return event.node == node && event.record() && event.record()->kind == kind && event.record()->coordinator == coordinator;
    }

  private slots:
    void good_lives_break_nothing() {
        QCOMPARE(QString::fromStdString(broken(life(false))), QString());
        QCOMPARE(QString::fromStdString(broken(life(true))), QString());
    }
    void each_clause_finds_its_lie_data() {
        QTest::addColumn<bool>("refuses");
        QTest::addColumn<int>("lie");
        QTest::addColumn<QString>("words");
        QTest::newRow("the end comes before the branch beside it has committed") << false << 0 << "PA forgetting: A forgets";
        QTest::newRow("the branch leaves though the manager beside it never decided") << false << 1 << "No unilateral exit";
        QTest::newRow("an abort though nobody beside it said NO") << true << 2 << "Abort validity";
        QTest::newRow("accepted as prepared, and the branch beside it never was") << false << 3 << "Paxos: ";
    }
    void each_clause_finds_its_lie() {
        QFETCH(bool, refuses);
        QFETCH(int, lie);
        QFETCH(QString, words);
        const Life told = without(life(refuses), [lie](const events::Event& event) {
            switch (lie) {
                case 0: return record_at(event, tests::A, RecordKind::decision, false);
                case 1: return record_at(event, tests::A, RecordKind::decision, true) || (event.node == tests::A && event.kind == EventKind::decide);
                case 2: return event.node == tests::A && (event.kind == EventKind::vote || record_at(event, tests::A, RecordKind::refused, false));
                default: return record_at(event, tests::A, RecordKind::prepared, false) || (event.message() && event.message()->kind == events::MessageKind::vote_yes && event.message()->from == tests::A);
            }
        });
        std::string all;
        checks::CheckContext context;
        context.managers = {tests::A, tests::B, tests::T3};
        for (const auto& result : checks::check_all(told, context))
            if (!result.holds) all += result.name + ": " + result.why + "\n";
        QVERIFY2(QString::fromStdString(all).contains(words), all.c_str());
    }
};
INDOUBT_TEST(ColocatedChecksTest);
#include "colocated_checks_test.moc"
