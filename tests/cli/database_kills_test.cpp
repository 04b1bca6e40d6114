// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=nightly timeout=1800
// As DatabaseNodesTest kills, thirty times each.
#include "cli/stuck_databases.h"
#include "support/test_main.h"

class DatabaseKillsTest : public QObject {
    Q_OBJECT

  private slots:
    void thirty_kills_of_each_leave_no_untrue_word() {
        indoubt::tests::StuckDatabases stuck;
        const QString problem = stuck.start();
        QVERIFY2(problem.isEmpty(), qPrintable(problem));
        stuck.kill_and_settle(30);
    }
};

INDOUBT_TEST(DatabaseKillsTest);
#include "database_kills_test.moc"
