// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// The advice and a report name the same next step, and it is one that helps.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class NextStepTest : public QObject {
    Q_OBJECT

    static QString reported(const Daemon& daemon) {
        const Answer report = daemon.json({"report", "payment", "INV-2042"});
        for (const auto& fact : report.json().value("facts").toArray())
            if (fact.toObject().value("name").toString().startsWith("safe next step")) return fact.toObject().value("text").toString();
        return report.text();
    }
    static QString advised(const Daemon& daemon) { return daemon.json({"tx", "advise", "INV-2042"}).json().value("next").toString(); }

  private slots:
    void restarting_a_node_that_is_down_is_advised_first_data() {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("node");
        QTest::newRow("only T may know the decision") << "crash before force COMMIT at T"
                                                      << "T";
        QTest::newRow("only B misses the decision") << "crash before force COMMIT at B"
                                                    << "B";
    }
    void restarting_a_node_that_is_down_is_advised_first() {
        QFETCH(QString, fault);
        QFETCH(QString, node);
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", fault}).code, 0);
        const auto submit = daemon.begin({"submit", "--demo"});
        const QString step = "indoubtctl node restart " + node;
        QTRY_COMPARE_WITH_TIMEOUT(advised(daemon), step, 20'000);
        QCOMPARE(reported(daemon), step);
        const Answer text = daemon.ctl({"tx", "advise", "INV-2042"});
        QVERIFY2(text.out.contains("Next step (forces nothing): " + step), text.text());
        QCOMPARE(daemon.ctl({"node", "restart", node}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(advised(daemon), QString(), 20'000);  // the payment has finished
        QTRY_COMPARE_WITH_TIMEOUT(submit->state(), QProcess::NotRunning, 20'000);
    }

    // C can still vote NO, and T would restart without a decision. Either would turn the forced COMMIT into heuristic damage.
    void the_next_step_never_turns_a_forced_outcome_into_damage() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "drop PREPARE from T to C"}).code, 0);
        QCOMPARE(daemon.ctl({"fault", "add", "crash after receive YES at T"}).code, 0);
        const auto submit = daemon.begin({"submit", "--demo"});
        QTRY_VERIFY_WITH_TIMEOUT(advised(daemon).contains("tx refuse"), 20'000);
        const Answer forced = daemon.ctl({"tx", "resolve", "INV-2042", "--commit", "--branch", "A", "--reason", "she waits"});
        QVERIFY2(forced.code == 0, forced.text());
        const Answer text = daemon.ctl({"tx", "advise", "INV-2042"});
        QVERIFY2(text.out.contains("the outcome forced at A would then cause heuristic damage") &&
                     text.out.contains("120.00 EUR at risk: any step"),
                 text.text());
        QVERIFY2(!text.out.contains("Safe") && !text.out.contains("forces nothing"), text.text());
        QCOMPARE(advised(daemon), QString());
    }
};

INDOUBT_TEST(NextStepTest);
#include "next_step_test.moc"
