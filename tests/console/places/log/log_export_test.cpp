// SPDX-License-Identifier: GPL-3.0-or-later
// Exporting the Log's events as a table. For a past time, the export ends where the list does.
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
    void events_after_the_displayed_time_are_not_saved() {
        tests::FedCluster fed;
        QVERIFY(fed.start());
        QVERIFY(fed.untilKnown(fed.pay("INV-1")));
        fed.feed().pause();
        QVERIFY(fed.untilKnown(fed.pay("INV-2")));
        log::LogPane pane(fed.context());
        const auto saved = [&] {
            pane.setFilter(QStringLiteral("ref:INV"));
            std::string all;
            // The list is still loading from the logs.
            const bool asks = pane.counting();
            const auto missing = pane.asTable().rows(&fed.cluster().client(), {},
                                                     [&](const view::CsvCells& cells) { all += base::CsvStyle().row(cells) + "\n"; });
            return asks && missing.ok() ? QString::fromStdString(all) : QStringLiteral("the logs were not read");
        };
        const QString past = saved();
        QVERIFY2(past.contains(QStringLiteral("INV-1")) && !past.contains(QStringLiteral("INV-2")), qPrintable(past));
        fed.feed().setLive();
        const QString now = saved();
        QVERIFY2(now.contains(QStringLiteral("INV-1")) && now.contains(QStringLiteral("INV-2")), qPrintable(now));
    }

    void copied_rows_have_full_ids_and_separate_cells_for_day_amount_and_currency() {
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
