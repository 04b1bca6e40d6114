// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// What is wrong by cause, for scripts and people: the right node, the direction of a cut, and an id that lasts as long as its cause.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class AlertsTest : public QObject {
    Q_OBJECT
    static QJsonArray alerts(const Daemon& daemon) { return daemon.json({"alerts"}).json().value("alerts").toArray(); }

  private slots:
    void a_cause_has_one_id_for_as_long_as_it_lasts() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer calm = daemon.ctl({"alerts"});
        QVERIFY2(calm.code == 0 && calm.out.contains("No alerts."), calm.text());
        QCOMPARE(daemon.ctl({"node", "crash", "B"}).code, 0);
        const Answer down = daemon.json({"alerts"});
        QCOMPARE(down.code, 1);
        const QJsonObject first = down.json().value("alerts").toArray().at(0).toObject();
        QCOMPARE(first.value("kind").toString(), QString("node-down"));
        QCOMPARE(first.value("node").toString(), QString("B"));
        QCOMPARE(alerts(daemon).at(0).toObject().value("id"), first.value("id"));
        QCOMPARE(daemon.ctl({"node", "restart", "B"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(alerts(daemon).size(), 0, 10'000);
        QCOMPARE(daemon.ctl({"node", "crash", "B"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(alerts(daemon).size(), 1, 10'000);
        QVERIFY(alerts(daemon).at(0).toObject().value("id") != first.value("id"));
    }

    void payments_are_rejected_while_the_coordinator_is_down() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"node", "crash", "T"}).code, 0);
        QVERIFY(daemon.ctl({"submit", "--demo"}).code != 0);
        const Answer notified = daemon.ctl({"alerts"});
        QVERIFY2(notified.code == 1 && notified.out.contains("new payments are rejected"), notified.text());
    }

    // T decides, crashes, and restarts while its link to B is cut.
    void a_cut_link_is_named_with_its_direction() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "crash after force COMMIT at T"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo"}).code, 1);
        QCOMPARE(daemon.ctl({"fault", "add", "cut T to B"}).code, 0);
        QCOMPARE(daemon.ctl({"node", "restart", "T"}).code, 0);
        // Until the payment is stuck, the alert counts it only while an inquiry is unanswered.
        QTRY_COMPARE_WITH_TIMEOUT(daemon.json({"tx", "list", "--filter", "is:stuck age>3s"}).json().value("transactions").toArray().size(),
                                  1, 15'000);
        QTRY_COMPARE_WITH_TIMEOUT(alerts(daemon).at(0).toObject().value("kind").toString(), QString("cut-link"), 15'000);
        const Answer notified = daemon.ctl({"alerts"});
        QVERIFY2(notified.code == 1 && notified.out.contains("the link from T to B is cut: B receives no messages from T") &&
                     notified.out.contains("indoubtctl fault clear"),
                 notified.text());
        const QJsonObject cut = alerts(daemon).at(0).toObject();
        QVERIFY(cut.value("node") == QJsonValue("T") && cut.value("peer") == QJsonValue("B") && !cut.value("both_ways").toBool());
        QCOMPARE(cut.value("payments").toArray().size(), 1);
        // An operator action reaches B directly, so the first advice works while the link is cut.
        QVERIFY2(notified.out.contains("indoubtctl tx deliver --filter cause:cut-link.T.B"), notified.text());
        const Answer waiting = daemon.json({"tx", "list", "--filter", "cause:" + cut.value("id").toString()});
        const QJsonArray payments = waiting.json().value("transactions").toArray();
        QVERIFY2(payments.size() == 1 && payments.at(0).toObject().value("cause") == cut.value("text"), waiting.text());
        const Answer delivered = daemon.ctl({"tx", "deliver", "--filter", "cause:cut-link.T.B", "--yes"});
        QVERIFY2(delivered.code == 0, delivered.text());
        QTRY_COMPARE_WITH_TIMEOUT(alerts(daemon).at(0).toObject().value("payments").toArray().size(), 0, 10'000);
        QCOMPARE(daemon.ctl({"fault", "clear"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(daemon.ctl({"alerts"}).code, 0, 20'000);
    }

    // B never received the payment, so it does not vote even after the link is restored.
    void a_healed_link_promises_nothing_to_a_payment_without_its_votes() {
        const Daemon daemon(QStringList{"--prepare-timeout-ms", "600000"});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "cut T and B"}).code, 0);
        const Answer sent = daemon.ctl({"submit", "--demo", "--wait", "none"});
        QCOMPARE(sent.code, 0);
        // Until the payment is stuck, the alert counts it only while an inquiry is unanswered, and would not outlast the cut.
        QTRY_COMPARE_WITH_TIMEOUT(daemon.json({"tx", "list", "--filter", "is:stuck age>3s"}).json().value("transactions").toArray().size(),
                                  1, 15'000);
        QCOMPARE(alerts(daemon).at(0).toObject().value("payments").toArray().size(), 1);
        QCOMPARE(daemon.ctl({"fault", "clear"}).code, 0);
        Answer notified;
        QTRY_VERIFY2_WITH_TIMEOUT((notified = daemon.ctl({"alerts"})).out.contains("1 payment will fail when the vote timeout expires"),
                                  notified.text(), 15'000);
    }
};

INDOUBT_TEST(AlertsTest);
#include "alerts_test.moc"
