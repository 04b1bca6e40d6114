// SPDX-License-Identifier: GPL-3.0-or-later
// `account history` lists all bookings or the newest N, and says which.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class AccountHistoryTest : public QObject {
    Q_OBJECT
  private slots:
    void a_limited_list_shows_the_newest_bookings_and_mentions_the_rest() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        for (int i = 0; i < 3; ++i) QCOMPARE(daemon.ctl({"submit", "--demo", "--wait", "applied"}).code, 0);
        const QStringList history{"account", "history", "DE37900000010000471108"};
        const QJsonObject all = daemon.json(history).json();
        const QJsonArray bookings = all.value("postings").toArray();
        QCOMPARE(bookings.size(), 3);
        QVERIFY(all.value("complete").toBool());

        const QJsonObject newest = daemon.json(history + QStringList{"--limit", "2"}).json();
        QCOMPARE(newest.value("postings").toArray(), (QJsonArray{bookings[1], bookings[2]}));
        QVERIFY(!newest.value("complete").toBool(true));
        QCOMPARE(daemon.ctl(history + QStringList{"--limit", "2"}).err.trimmed(),
                 QStringLiteral("Showing the newest 2 postings; --limit shows more."));
        const QJsonObject as_many = daemon.json(history + QStringList{"--limit", "3"}).json();
        QCOMPARE(as_many.value("postings").toArray(), bookings);
        QVERIFY(as_many.value("complete").toBool());
    }
};

INDOUBT_TEST(AccountHistoryTest);
#include "account_history_test.moc"
