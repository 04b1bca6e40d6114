// SPDX-License-Identifier: GPL-3.0-or-later
// Lock holders and their waiters, as the command line shows them.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class AccountLocksTest : public QObject {
    Q_OBJECT

  private slots:
    // Hafenbank never receives the decision of the first payment, and Mara's account allows one debit at a time.
    void waiters_are_listed_behind_the_lock_holder() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer nobody = daemon.ctl({"account", "locks"});
        QVERIFY2(nobody.code == 0 && nobody.out == "No payment is waiting for a lock.\n", nobody.text());
        QCOMPARE(daemon.ctl({"account", "set", mara, "--serial-debits", "on"}).code, 0);
        QCOMPARE(daemon.ctl({"fault", "add", "drop COMMIT from T to A always"}).code, 0);
        QVERIFY2(pay(daemon, "L-1")->waitForFinished(), "the first is decided");
        // A bank rejects a payment after a lock wait of one second. On a busy machine, that can happen before the query runs.
        QJsonArray queues;
        QString table;
        for (int i = 2; i < 30 && (queues.isEmpty() || !table.contains("stuck")); ++i) {
            const auto waits = pay(daemon, "L-" + QString::number(i));
            QTest::qWait(100);
            if (queues.isEmpty())
                queues = daemon.json({"account", "locks"}).json().value("queues").toArray();
            else
                table = daemon.ctl({"account", "locks"}).out;
            waits->waitForFinished();
        }
        QCOMPARE(queues.size(), 1);
        const auto queue = queues[0].toObject();
        QCOMPARE(queue.value("node"), QJsonValue("A"));
        QCOMPARE(queue.value("account"), QJsonValue(mara));
        const auto holders = queue.value("holders").toArray(), waiters = queue.value("waiters").toArray();
        QCOMPARE(holders.size(), 1);
        QCOMPARE(holders[0].toObject().value("reference"), QJsonValue("L-1"));
        QCOMPARE(waiters.size(), 1);
        QVERIFY(waiters[0].toObject().value("reference").toString().startsWith("L-"));
        QVERIFY2(table.contains("L-1 ") && table.contains("1 payment waiting for 1 lock"), qPrintable(table));
    }

  private:
    static std::unique_ptr<QProcess> pay(const Daemon& daemon, const QString& reference) {
        return daemon.begin({"submit", "--from", mara, "--to", "LU289990000000471200", "--amount", "10.00", "--reference", reference});
    }
    static inline const QString mara = "DE37900000010000471108";
};

INDOUBT_TEST(AccountLocksTest);
#include "account_locks_test.moc"
