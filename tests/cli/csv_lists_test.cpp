// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Lists for spreadsheets: `tx list --csv` and `account list --csv`.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class CsvListsTest : public QObject {
    Q_OBJECT
  private slots:
    void payments_and_accounts_are_tables_with_whole_ids() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "INV-7", "--wait", "applied"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "=1+1", "--wait", "applied"}).code, 0);
        const QString xid = daemon.json({"tx", "list", "--filter", "ref:INV-7"})
                                .json()
                                .value("transactions")
                                .toArray()
                                .at(0)
                                .toObject()
                                .value("xid")
                                .toString();
        const Answer all = daemon.ctl({"tx", "list", "--csv"});
        QVERIFY2(all.code == 0, all.text());
        const QStringList rows = all.out.trimmed().split('\n');
        QCOMPARE(rows.size(), 3);
        QVERIFY2(
            rows[0].startsWith("date,started,") && rows[1].contains(",'=1+1,") && rows[2].contains(",committed,120.00,EUR," + xid + ","),
            all.text());
        QCOMPARE(daemon.ctl({"tx", "list", "--csv", "--limit", "1"}).out.trimmed().split('\n'), rows.first(2));
        QCOMPARE(daemon.ctl({"tx", "list", "--csv", "--filter", "ref:INV-7"}).out.trimmed().split('\n'), (QStringList{rows[0], rows[2]}));

        const Answer accounts = daemon.ctl({"account", "list", "--csv", "--filter", "Mara"});
        QVERIFY2(accounts.out.startsWith("node,account,") && accounts.out.contains(",Mara Lindholm,EUR,2240.00,0.00,2240.00,"),
                 accounts.text());
    }

    // Includes events from before the last start of the cluster, and lists each event once.
    void events_are_a_table_over_the_whole_history() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "=OLD", "--wait", "applied"}).code, 0);
        daemon.stop();
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "NEW", "--wait", "applied"}).code, 0);
        const Answer all = daemon.ctl({"events", "--csv"});
        QVERIFY2(all.code == 0, all.text());
        QStringList rows = all.out.trimmed().split('\n');
        QVERIFY2(rows.takeFirst().startsWith("date,time,node,"), all.text());
        QVERIFY2(rows.filter(",'=OLD,120.00,EUR").size() >= 7 && rows.filter(",NEW,120.00,EUR").size() > 7, all.text());
        QCOMPARE(QSet<QString>(rows.begin(), rows.end()).size(), rows.size());
        QStringList times;
        for (const QString& row : rows) times << row.section(',', 1, 1);
        QVERIFY2(std::is_sorted(times.begin(), times.end()), all.text());

        const Answer votes = daemon.ctl({"events", "--csv", "--filter", "record:PREPARED ref:OLD"});
        QCOMPARE(votes.out.trimmed().split('\n').size(), 1 + 3);
        QCOMPARE(daemon.ctl({"events", "--csv", "--limit", "5"}).out.trimmed().split('\n').size(), 1 + 5);
        const Answer wrong = daemon.ctl({"events", "--csv", "--filter", "kind:("});
        QVERIFY2(wrong.code == 2 && wrong.out.isEmpty(), wrong.text());
    }
};

INDOUBT_TEST(CsvListsTest);
#include "csv_lists_test.moc"
