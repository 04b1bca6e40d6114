// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=900 serial
// Resolves 5,000 stuck payments with three commands. Times are only printed. The test checks that each payment has a result or a reason for
// being skipped.
#include "cli/stuck_payments.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class ManyPaymentsBenchTest : public QObject {
    Q_OBJECT

    struct Ended {
        int done = 0, over = 0, left = 0;  // over: finished by itself before its turn; left: skipped with a reason
        int silent = 0;                    // counted by the summary, but with neither a result nor a reason
        double seconds = 0;
    };
    static Ended settle(const Daemon& daemon, const QStringList& command) {
        QElapsedTimer timer;
        timer.start();
        const Answer answer = daemon.ctl(command + QStringList{"--yes", "--json", "--reason", "bench"}, 600'000);
        Ended ended;
        ended.seconds = static_cast<double>(timer.elapsed()) / 1000;
        const QJsonObject summary = answer.json().value("summary").toObject();
        for (const auto& one : answer.json().value("results").toArray()) {
            const QString result = one.toObject().value("result").toString();
            if (result == "done") ++ended.done;
            if (result == "changed since" && !one.toObject().value("text").toString().isEmpty()) ++ended.over;
        }
        for (const auto& value : summary.value("groups").toArray()) {
            const QJsonObject group = value.toObject();
            const int payments = group.value("payments").toInt();
            const QString reason = group.value("reasons").toArray().first().toObject().value("reason").toString();
            if (group.value("order").isNull() && !reason.isEmpty()) ended.left += payments;
            qInfo("%6d %s: %s", payments, group.value("order").isNull() ? "left out" : "ordered", qPrintable(reason));
        }
        ended.silent = summary.value("payments").toInt(-1) - ended.done - ended.over - ended.left;
        if (ended.silent != 0) qWarning("%s", answer.text().right(1000).constData());
        qInfo("%s: %d done, %d over, %d left out, %.1f s", qPrintable(command.join(' ')), ended.done, ended.over, ended.left,
              ended.seconds);
        return ended;
    }

  private slots:
    void five_thousand_from_one_summary() {
        StuckPayments stuck;
        const QString trouble = stuck.make();
        QVERIFY2(trouble.isEmpty(), qPrintable(trouble));
        const Daemon& daemon = stuck.daemon;

        // T still collects these votes, and can end them itself.
        const Ended aborted = settle(daemon, {"tx", "abort", "--filter", "ref:HELD-"});
        QCOMPARE(aborted.silent, 0);
        QCOMPARE(aborted.done, stuck.held);

        // Without T, no node knows the outcome of payments for which T had not received all votes.
        QCOMPARE(daemon.ctl({"node", "crash", "T"}).code, 0);
        const Ended delivered = settle(daemon, {"tx", "deliver", "--filter", "is:open"});
        QCOMPARE(delivered.silent, 0);
        QCOMPARE(delivered.done, stuck.all - stuck.late);
        QCOMPARE(delivered.left, stuck.late);
        QTRY_COMPARE_WITH_TIMEOUT(stuck.open(), stuck.late, StuckPayments::patience_ms);  // the service learns of it a little later

        // After the restart T has no decision for them, so they were never committed.
        QCOMPARE(daemon.ctl({"node", "restart", "T"}).code, 0);
        const Ended asked = settle(daemon, {"tx", "retry", "--filter", "is:open"});
        QCOMPARE(asked.silent, 0);
        QCOMPARE(asked.done, stuck.late);
        QCOMPARE(daemon.ctl({"fault", "clear"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(stuck.open(), 0, StuckPayments::patience_ms);
        QTRY_COMPARE_WITH_TIMEOUT(daemon.total("EUR", "held_minor"), 0, 30'000);
        qInfo("%d stuck payments, none left: %.1f s (wanted: a minute)", stuck.all, aborted.seconds + delivered.seconds + asked.seconds);
    }
};

INDOUBT_TEST(ManyPaymentsBenchTest);
#include "many_payments_bench_test.moc"
