// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=600 serial
// Sorts a payment file of 100,000 rows (or INDOUBT_PAYMENTS) by its columns. The test checks how long the GUI thread is blocked, and prints
// the total time.
#include <QHeaderView>

#include "console/places/imports/pay_files.h"
#include "shell/startup/gui_stats.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using console::imports::FileRows;

class PaySortBenchTest : public QObject {
    Q_OBJECT

  private slots:
    void the_window_stays_responsive_while_sorting_a_hundred_thousand_rows() {
        const int rows = qEnvironmentVariableIsSet("INDOUBT_PAYMENTS") ? qEnvironmentVariableIntValue("INDOUBT_PAYMENTS") : 100'000;
        constexpr double free_ms = 16;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QList<QStringList> payments;
        for (int i = 0; i < rows; ++i)  // not sorted by any column
            payments << QStringList{QStringLiteral("P-%1").arg(i * 7919LL % rows), QLatin1String(tests::velo),
                                    QStringLiteral("%1.%2").arg(i % 97).arg(10 + i % 89)};
        tests::PaymentFiles files;
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(files.csv(QStringLiteral("wages.csv"), payments))}));
        QTRY_VERIFY_WITH_TIMEOUT(console.find<QAbstractButton>(QStringLiteral("file.pay")), 120'000);
        auto* table = console.find<console::widgets::DataTable>(QStringLiteral("fileTable"));
        QVERIFY(table && table->model()->rowCount() > rows);
        auto* stats = console.window().guiStats();
        stats->start();
        QTest::qWait(500);

        int arranged = 0;
        const auto count = [&] { ++arranged; };
        connect(table->model(), &QAbstractItemModel::layoutChanged, this, count);
        connect(table->model(), &QAbstractItemModel::modelReset, this, count);
        double worst = 0;
        for (const int column : {FileRows::Reference, FileRows::Parties, FileRows::Amount, FileRows::Where}) {
            stats->clear();
            arranged = 0;
            QElapsedTimer clock;
            clock.start();
            auto* header = table->horizontalHeader();
            QTest::mouseClick(header->viewport(), Qt::LeftButton, {}, {header->sectionViewportPosition(column) + 20, 10});
            QTRY_VERIFY_WITH_TIMEOUT(arranged > 0, 60'000);
            const qint64 took = clock.elapsed();
            QTest::qWait(200);  // until it is painted and the thread has been probed again
            const auto busy = stats->summary();
            qInfo("%s: in order after %lld ms; the window's thread worked %.1f ms at a stretch, and was away for %.1f ms",
                  qPrintable(table->model()->headerData(column, Qt::Horizontal).toString()), took, busy.cpuWorstMs, busy.worstMs);
            worst = std::max(worst, busy.cpuWorstMs);
        }
        QVERIFY2(worst < free_ms, qPrintable(QString::number(worst)));
    }
};

INDOUBT_TEST(PaySortBenchTest);
#include "pay_sort_bench_test.moc"
