// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// Every rejected action gives a reason, and the audit log records the user, action, payment, time and the same reason.
#include <utility>

#include "cli/process.h"
#include "support/midnight.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class RefusedOrdersTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Daemon> m_daemon;
    bool m_stuck = false;
    QJsonArray refused() const { return m_daemon->json({"audit", "--filter", "is:refused"}).json().value("orders").toArray(); }

    // From here on T is down, and Ana has requested a forced outcome. Rows that need this state come last, because commands wait for T's
    // log while it is down.
    void stick() {
        QCOMPARE(m_daemon->ctl({"fault", "add", "crash", "before", "force", "COMMIT", "at", "T"}).code, 0);
        QCOMPARE(m_daemon->ctl({"submit", "--demo", "--reference", "STUCK-1"}).code, 1);
        const QStringList force{"tx", "resolve", "STUCK-1", "--rollback", "--branch", "A", "--reason", "she waits", "--as", "Ana"};
        Answer asked;
        const auto written_down = [&] { return asked.out.contains("requires four-eyes approval"); };
        QTRY_VERIFY2_WITH_TIMEOUT(written_down() || (asked = m_daemon->ctl(force), written_down()), asked.text(), 15'000);
    }

  private slots:
    void initTestCase() {
        avoid_utc_midnight();
        m_daemon = std::make_unique<Daemon>(QStringList{"--prepare-timeout-ms", "60000"});
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        const auto done = [&](const QStringList& words) {
            const Answer answer = m_daemon->ctl(words);
            QVERIFY2(answer.code == 0, answer.text());
        };
        done({"submit", "--demo", "--reference", "PAID-1"});
        const QString tomorrow = QDateTime::currentDateTimeUtc().date().addDays(1).toString(Qt::ISODate);
        done({"submit", "--demo", "--reference", "RENT-1", "--execution-date", tomorrow});
        done({"scheduled", "cancel", "RENT-1", "--reason", "paid in cash"});
        done({"tx", "claim", "PAID-1", "--as", "Ana"});
        done({"tx", "note", "PAID-1", "refused: she says so", "--key", "note-1"});  // not a rejection, despite its text
        done({"user", "add", "Chen Li", "--token-file", m_daemon->file("chen")});
        done({"user", "approval-threshold", "100EUR"});
    }

    void every_rejection_is_audited_with_its_reason_data() {
        QTest::addColumn<QStringList>("words");
        QTest::addColumn<QString>("who");
        QTest::addColumn<QString>("action");
        QTest::addColumn<QString>("payment");
        QTest::addColumn<QString>("why");
        const auto row = [](const char* name, const QStringList& words, const char* who, const char* action, const char* payment,
                            const char* why) { QTest::newRow(name) << words << who << action << payment << why; };
        row("missing right", {"tx", "note", "PAID-1", "hello", "--token-file", "chen"}, "Chen Li", "note", "PAID-1",
            "does not have the resolve or act permission");
        row("a key that was used", {"tx", "note", "PAID-1", "something else", "--key", "note-1"}, "ana", "note", "PAID-1",
            "idempotency_key");
        row("decided already", {"tx", "abort", "PAID-1", "--as", "Ben"}, "Ben", "abort", "PAID-1", "committed");
        row("nothing was forced", {"tx", "forget", "PAID-1", "--branch", "A", "--as", "Ben"}, "Ben", "forget", "PAID-1", "");
        row("somebody else's claim", {"tx", "release", "PAID-1", "--as", "Ben"}, "Ben", "release claim", "PAID-1",
            "only Ana, who claimed it");
        row("nothing to approve", {"tx", "approve", "PAID-1", "--as", "Ben"}, "Ben", "approve", "PAID-1", "no approval request");
        row("withdrawn before", {"scheduled", "cancel", "NEVER-1", "--reason", "why not"}, "ana", "withdraw parked: NEVER-1", "",
            "NEVER-1");
        row("unknown node", {"node", "restart", "Q"}, "ana", "restart node Q", "", "Q");
        row("no such fault", {"fault", "add", "make", "coffee"}, "ana", "add fault: make coffee", "", "");
        row("no such account", {"account", "set", "NOBODY-1", "--serial-debits", "on"}, "ana", "set account: NOBODY-1", "", "NOBODY-1");
        row("no such person", {"user", "remove", "Nobody"}, "ana", "change people", "", "Nobody");
        row("one's own request", {"tx", "approve", "STUCK-1", "--as", "Ana"}, "Ana", "approve", "STUCK-1",
            "you cannot approve your own request");
        row("stale approval", {"tx", "approve", "STUCK-1", "--as", "Ben", "--requested-at", "1"}, "Ben", "approve", "STUCK-1",
            "the request has changed");
        row("asked for again", {"tx", "resolve", "STUCK-1", "--rollback", "--branch", "A", "--reason", "she waits", "--as", "Ana"}, "Ana",
            "force ROLLBACK", "STUCK-1", "you already requested this");
        row("wrong node", {"tx", "resolve", "STUCK-1", "--commit", "--branch", "Q", "--reason", "why not", "--as", "Dora"}, "Dora",
            "force COMMIT", "STUCK-1", "Q");
    }
    void every_rejection_is_audited_with_its_reason() {
        QFETCH(QStringList, words);
        QFETCH(QString, who);
        QFETCH(QString, action);
        QFETCH(QString, payment);
        QFETCH(QString, why);
        if (const auto at = words.indexOf(QString("--token-file")); at >= 0) words[at + 1] = m_daemon->file(words[at + 1]);
        if (payment == "STUCK-1" && !std::exchange(m_stuck, true)) stick();
        const auto before = refused().size();
        const Answer answer = m_daemon->ctl(words);
        QVERIFY2(answer.code != 0 && !answer.err.isEmpty() && answer.err.contains(why), answer.text());
        QTRY_COMPARE_WITH_TIMEOUT(refused().size(), before + 1, 10'000);
        const QJsonObject reported = refused().first().toObject();
        QCOMPARE(reported.value("actor").toString(), who);
        QCOMPARE(reported.value("action").toString(), "refused: " + action);
        QCOMPARE(reported.value("payment").toString(), payment);
        QVERIFY(reported.value("at").toInteger() > 0);
        const QString reason = reported.value("reason").toString();
        QVERIFY2(!reason.isEmpty() && reason.contains(why) && answer.err.contains(reason), qPrintable(reason + "\n" + answer.err));
    }

    // An XID of this cluster that no payment has.
    void an_action_on_an_unknown_payment_does_not_create_one() {
        QCOMPARE(m_daemon->ctl({"node", "restart", "T"}).code, 0);
        QString xid = m_daemon->json({"tx", "show", "PAID-1"}).json().value("xid").toString();
        xid.replace(xid.size() - 4, 4, "7777");
        const auto before = refused().size();
        Answer answer;
        const auto searched = [&] { return answer.err.contains("not found"); };  // reported only once the logs can be searched
        QTRY_VERIFY2_WITH_TIMEOUT(searched() || (answer = m_daemon->ctl({"tx", "abort", xid}), searched()), answer.text(), 15'000);
        QVERIFY(answer.code != 0);
        QTRY_COMPARE_WITH_TIMEOUT(refused().size(), before + 1, 10'000);
        QVERIFY(refused().first().toObject().value("reason").toString().contains("not found"));
        QVERIFY(m_daemon->ctl({"tx", "show", xid}).code != 0);
    }
};

INDOUBT_TEST(RefusedOrdersTest);
#include "refused_orders_test.moc"
