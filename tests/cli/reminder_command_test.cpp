// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// A reminder goes to the operator who has claimed the payment when it is due.
#include "cli/process.h"
#include "support/midnight.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class ReminderCommandTest : public QObject {
    Q_OBJECT
  private slots:
    void init() { avoid_utc_midnight(); }

    void a_reminder_survives_a_change_of_owner_and_a_kill() {
        Daemon daemon(QStringList{"--prepare-timeout-ms", "60000"});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "crash", "after", "force", "COMMIT", "at", "T"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo"}).code, 1);
        const auto again_at = [&] { return daemon.json({"tx", "show", "INV-2042"}).json().value("look_again_at"); };
        QTRY_VERIFY_WITH_TIMEOUT(again_at().isNull(), 10'000);
        const Answer claimed = daemon.ctl({"tx", "claim", "INV-2042", "--due", "tomorrow 9:00", "--as", "Ana"});
        QVERIFY2(claimed.code == 0, claimed.text());
        const QDateTime nine(QDateTime::currentDateTimeUtc().date().addDays(1), QTime(9, 0), Qt::UTC);
        QCOMPARE(again_at().toInteger(), nine.toMSecsSinceEpoch() * 1'000'000);
        QCOMPARE(daemon.ctl({"tx", "note", "INV-2042", "the bank calls back", "--as", "Ana"}).code, 0);
        // Rejected at first, because a claim so soon after Ana's counts as concurrent with it.
        QTRY_COMPARE_WITH_TIMEOUT(daemon.ctl({"tx", "claim", "INV-2042", "--as", "Ben"}).code, 0, 10'000);
        daemon.kill();
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QTRY_COMPARE_WITH_TIMEOUT(again_at().toInteger(), nine.toMSecsSinceEpoch() * 1'000'000, 20'000);
        QVERIFY(daemon.ctl({"audit", "--filter", "by:Ana claim"}).out.contains("reminder "));

        const Answer over = daemon.ctl({"tx", "note", "INV-2042", "again", "--due", "2020-01-01T09:00"});
        QVERIFY2(over.code == 2 && over.err.contains("is in the past"), over.text());
        QCOMPARE(daemon.ctl({"tx", "note", "INV-2042", "--due", "none"}).code, 0);
        QVERIFY(again_at().isNull());
    }
};

INDOUBT_TEST(ReminderCommandTest);
#include "reminder_command_test.moc"
