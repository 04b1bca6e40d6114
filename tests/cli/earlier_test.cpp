// SPDX-License-Identifier: GPL-3.0-or-later
// Payments, accounts and events as they stood at an earlier time, before and after a restart.
#include <QDateTime>

#include "cli/process.h"
#include "support/test_main.h"

class EarlierTest : public QObject {
    Q_OBJECT
  private slots:
    void past_state_is_reported_before_and_after_a_restart() {
        indoubt::tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto now = [] {
            QTest::qWait(20);
            QString time = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs);
            QTest::qWait(20);
            return time;
        };
        const QString before = now();
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "INV-1"}).code, 0);
        const QString between = now();
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "INV-2"}).code, 0);
        for (int life = 0; life < 2; ++life) {
            const auto none = daemon.json({"tx", "list", "--at", before}), one = daemon.json({"tx", "list", "--at", between});
            QVERIFY2(none.code == 0 && none.json().value("transactions").toArray().isEmpty(), none.text());
            QVERIFY2(one.code == 0 && one.json().value("transactions").toArray().size() == 1 && one.out.contains("INV-1"), one.text());
            QCOMPARE(daemon.json({"tx", "list", "--at", between, "--filter", "state:in-doubt"}).json().value("matched").toInt(-1), 0);
            const auto later = daemon.json({"events", "--since", between, "--limit", "50"});
            QVERIFY2(later.code == 0 && later.out.count("\"append BEGIN\"") == 1, later.text());
            const auto all = daemon.json({"events", "--since", before, "--filter", "kind:append ref:INV", "--limit", "500"});
            QVERIFY2(all.code == 0 && all.out.count("\"append BEGIN\"") == 2, all.text());
            const auto sum = [&](const QString& at) {
                qint64 moved = 0;
                for (const auto& row : daemon.json({"account", "list", "--at", at}).json().value("accounts").toArray())
                    if (row.toObject().value("holder") == "Mara Lindholm") moved = row.toObject().value("posted_minor_at").toInteger();
                return moved;
            };
            QCOMPARE(sum(before) - sum(between), qint64{12'000});
            daemon.stop();
            daemon.start();
            QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        }
        QVERIFY(daemon.ctl({"events", "--since", "soon"}).err.contains("is not a valid time"));
        QCOMPARE(daemon.ctl({"events", "--since", "3", "--node", "T"}).code, 0);  // a plain number is still a record number
    }

    // Only the coordinator's log shows that a payment refused by a branch has finished. Without that log, it must not be reported as open.
    void a_payment_whose_outcome_is_in_an_unread_log_is_not_reported_as_open() {
        const indoubt::tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        for (const char* node : {"A", "B", "C"})
            QCOMPARE(daemon.ctl({"fault", "add", QString("drop PREPARE from T to %1 always").arg(node)}).code, 0);
        const auto paying = daemon.begin({"submit", "--demo", "--reference", "INV-9"});
        const auto open = [&] { return daemon.json({"tx", "list", "--filter", "ref:INV-9 is:open"}).json().value("matched").toInt(); };
        QTRY_COMPARE_WITH_TIMEOUT(open(), 1, 8000);
        QCOMPARE(daemon.ctl({"node", "crash", "T"}).code, 0);
        const auto refused = daemon.ctl({"tx", "refuse", "INV-9", "--branch", "A", "--reason", "T is away"});
        QVERIFY2(refused.code == 0, refused.text());
        QCOMPARE(daemon.ctl({"node", "start", "T"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(open(), 0, 10'000);
        const QString over = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs);
        QCOMPARE(daemon.ctl({"node", "crash", "T"}).code, 0);
        const auto then = daemon.json({"tx", "list", "--at", over, "--filter", "is:open"});
        QVERIFY2(then.code == 0 && then.json().value("matched").toInt(-1) == 0, then.text());
        QVERIFY2(then.err.contains("1 payment omitted"), then.text());
        QVERIFY(paying->waitForFinished(30'000));
    }
};

INDOUBT_TEST(EarlierTest);
#include "earlier_test.moc"
