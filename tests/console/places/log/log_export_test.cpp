// SPDX-License-Identifier: GPL-3.0-or-later
// The Log's events as a table: of a moment in the past it ends where the list does.
#include <QClipboard>
#include <QGuiApplication>

#include "console/feed/feed_support.h"
#include "places/log/log_pane.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"

using namespace indoubt;
using namespace indoubt::console;

class LogExportTest : public QObject {
    Q_OBJECT
  private slots:
    void what_came_after_the_moment_that_is_shown_is_not_saved() {
        tests::FedCluster fed;
        QVERIFY(fed.start());
        QVERIFY(fed.untilKnown(fed.pay("INV-1")));
        fed.feed().pause();
        QVERIFY(fed.untilKnown(fed.pay("INV-2")));
        log::LogPane pane(fed.context());
        const auto saved = [&] {
            pane.setFilter(QStringLiteral("ref:INV"));
            std::string all;
            // The list is still being made: the logs are asked.
            const bool asks = pane.counting();
            const auto missing =
                pane.asTable().rows(&fed.cluster().client(), {}, [&](const view::CsvCells& cells) { all += view::csv_row(cells) + "\n"; });
            return asks && missing.ok() ? QString::fromStdString(all) : QStringLiteral("the logs were not read");
        };
        const QString past = saved();
        QVERIFY2(past.contains(QStringLiteral("INV-1")) && !past.contains(QStringLiteral("INV-2")), qPrintable(past));
        fed.feed().setLive();
        const QString now = saved();
        QVERIFY2(now.contains(QStringLiteral("INV-1")) && now.contains(QStringLiteral("INV-2")), qPrintable(now));
    }

    void what_is_copied_has_whole_ids_and_cells_of_their_own_for_day_amount_and_currency() {
        tests::FedCluster fed;
        QVERIFY(fed.start());
        const base::Xid xid = fed.pay("INV-1");
        QVERIFY(fed.untilKnown(xid));
        log::LogPane pane(fed.context());
        pane.setFilter(QStringLiteral("ref:INV-1"));
        QTRY_VERIFY(!pane.counting() && pane.table()->model()->rowCount() > 0);
        pane.copyListed();
        const QStringList lines = QGuiApplication::clipboard()->text().split(u'\n', Qt::SkipEmptyParts);
        QCOMPARE(lines.size(), pane.table()->model()->rowCount() + 1);
        const QStringList heads = lines[0].split(u','), cells = lines[1].split(u',');
        const auto cell = [&](const char* head) { return cells.value(heads.indexOf(QLatin1String(head))); };
        QCOMPARE(cell("xid").toStdString(), xid.text());
        QVERIFY2(QDate::fromString(cell("date"), Qt::ISODate).isValid(), qPrintable(lines[1]));
        QVERIFY2(cell("amount").toDouble() > 0 && cell("currency") == u"EUR", qPrintable(lines[1]));
    }
};

INDOUBT_TEST(LogExportTest);
#include "log_export_test.moc"
