// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// A node that was down before a payment began cannot have voted, and every command reports that.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class AwayBeforeTest : public QObject {
    Q_OBJECT

    static QString why(const Daemon& daemon, const QString& node) {
        for (const auto& branch : daemon.json({"tx", "show", "INV-2042"}).json().value("branches").toArray())
            if (branch.toObject().value("node").toString() == node) return branch.toObject().value("why").toString();
        return {};
    }
    static QString advised(const Daemon& daemon, const QString& node) {
        for (const auto& one : daemon.json({"tx", "advise", "INV-2042"}).json().value("evidence").toArray())
            if (one.toObject().value("node").toString() == node) return one.toObject().value("says").toString();
        return {};
    }
    static QString reported(const Daemon& daemon, const QString& node) {
        const Answer report = daemon.ctl({"report", "payment", "INV-2042"});
        const QString evidence = report.out.mid(report.out.indexOf("Evidence"));
        for (const QString& line : evidence.split('\n'))
            if (line.contains(node) && line.contains("branch")) return line.simplified();
        return report.text();
    }

  private slots:
    void a_node_that_was_down_before_the_payment_began_has_not_voted_data() {
        QTest::addColumn<QString>("how");
        QTest::addColumn<QString>("is");
        QTest::newRow("down") << "crash"
                              << "C is down";
        QTest::newRow("suspended") << "pause"
                                   << "C is suspended";
    }
    void a_node_that_was_down_before_the_payment_began_has_not_voted() {
        QFETCH(QString, how);
        QFETCH(QString, is);
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"node", how, "C"}).code, 0);
        QCOMPARE(daemon.ctl({"fault", "add", "crash after receive YES at T"}).code, 0);
        const auto submit = daemon.begin({"submit", "--demo"});
        QTRY_COMPARE_WITH_TIMEOUT(why(daemon, "C"), is + " and has not voted: can still vote NO", 20'000);
        QTRY_COMPARE_WITH_TIMEOUT(advised(daemon, "T"), QString("not responding"), 20'000);
        QCOMPARE(advised(daemon, "C"), QString("has not voted"));
        const QString line = reported(daemon, "C");
        QVERIFY2(line.contains("has not voted"), qPrintable(line));
    }

    void a_node_that_went_down_during_prepare_may_have_voted() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "crash before force PREPARED at C"}).code, 0);
        QCOMPARE(daemon.ctl({"fault", "add", "crash after receive YES at T"}).code, 0);
        const auto submit = daemon.begin({"submit", "--demo"});
        QTRY_COMPARE_WITH_TIMEOUT(why(daemon, "C"), QString("C is down: vote unknown"), 20'000);
        QCOMPARE(advised(daemon, "C"), QString("not responding"));
    }
};

INDOUBT_TEST(AwayBeforeTest);
#include "away_before_test.moc"
