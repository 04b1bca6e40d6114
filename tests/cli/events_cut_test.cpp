// SPDX-License-Identifier: GPL-3.0-or-later
// `events` never presents a partial history as complete.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class EventsCutTest : public QObject {
    Q_OBJECT
  private slots:
    void a_list_that_ends_early_says_so() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        for (int i = 1; i <= 10; ++i)
            QCOMPARE(daemon.ctl({"submit", "--demo", "--wait", "applied", "--reference", QStringLiteral("INV-%1-X").arg(i)}).code, 0);
        const QString earlier = QDateTime::currentDateTimeUtc().addSecs(-3600).toString(Qt::ISODate);
        const auto reported = [&](const QStringList& words) { return daemon.ctl(QStringList{"events"} + words).err.trimmed(); };
        QCOMPARE(reported({"--limit", "3"}), QStringLiteral("Showing the newest 3 events; --limit shows more."));
        QCOMPARE(reported({"--limit", "1", "--filter", "kind:append"}), QStringLiteral("Showing the newest 1 event; --limit shows more."));
        QCOMPARE(reported({"--limit", "2", "--since", "1", "--node", "T"}),
                 QStringLiteral("Showing the first 2 events; --limit shows more."));
        QCOMPARE(reported({"--limit", "2", "--since", earlier}), QStringLiteral("Showing the first 2 events; --limit shows more."));
        for (const QStringList& all : {QStringList{}, {"--since", "1"}, {"--since", earlier}})
            QCOMPARE(reported(all + QStringList{"--limit", "100000"}), QString());
        // The limit equals the number of matches. The command does not read further to find out that there are no more.
        const QStringList first{"--filter", "INV-1-X", "--since"};
        const auto of_first = daemon.json(QStringList{"events"} + first + QStringList{earlier}).json().value("events").toArray().size();
        QVERIFY(of_first > 0);
        QCOMPARE(reported(first + QStringList{earlier, "--limit", QString::number(of_first)}),
                 QStringLiteral("Showing the first %1 events; a higher --limit may show more.").arg(of_first));
        QCOMPARE(reported(first + QStringList{"1", "--node", "T", "--limit", "1"}),
                 QStringLiteral("Showing the first 1 event; --limit shows more."));
    }
};

INDOUBT_TEST(EventsCutTest);
#include "events_cut_test.moc"
