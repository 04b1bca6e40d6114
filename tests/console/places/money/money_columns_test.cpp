// SPDX-License-Identifier: GPL-3.0-or-later
// Money in a window of 1280 x 720 and in the design's: decimal points stand in one line for small and large amounts.
#include <QScrollBar>
#include <QTabBar>

#include "console/support/story_support.h"
#include "events/stake.h"
#include "feed/text/wording.h"
#include "places/money/money_place.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/delegates.h"

using namespace indoubt;
using namespace indoubt::console;

class MoneyColumnsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_sum_beyond_64_bits_is_shown_as_too_large() {
        tests::ConsoleUnderTest console(false, theme::ThemeChoice::Light, QSize(1440, 900));
        QVERIFY(console.untilLive());
        std::vector<events::AccountLine> lines;
        for (const char* name : {"BIG-1", "BIG-2", "BIG-3"})
            lines.push_back({name, "Holder", base::Currency::of("CHF"), 4'000'000'000'000'000'000, -1});
        QVERIFY(console.client().open_accounts(base::NodeId::of("A"), lines, "ana").ok());
        QVERIFY(console.context().commands->run(QStringLiteral("money.waits")));
        QTRY_COMPARE_WITH_TIMEOUT(console.row(QStringLiteral("sumsTable"), QStringLiteral("CHF |")),
                                  QStringLiteral("CHF | too large to show | 0.00 CHF | 0.00 CHF | 0.00 CHF | balanced"), 15'000);
    }
    void a_total_that_overflowed_is_shown_as_a_lower_bound() {
        events::Sums total;
        for (int i = 0; i < 3; ++i) events::add(total, base::Currency::of("CHF"), 4'000'000'000'000'000'000);
        QCOMPARE(feed::amountsText(total), QStringLiteral("≥ 92,233,720,368,547,758.07 CHF"));
    }

    void decimal_points_stand_in_one_line_data() {
        QTest::addColumn<QSize>("size");
        QTest::newRow("1280") << QSize(1280, 720);
        QTest::newRow("1440") << QSize(1440, 900);
    }
    void decimal_points_stand_in_one_line() {
        QFETCH(QSize, size);
        tests::ConsoleUnderTest console(false, theme::ThemeChoice::Light, size);
        QVERIFY(console.untilLive());
        const auto reply = console.client().submit(tests::story_payment("INV-7004"), std::nullopt, client::Wait::applied);
        QVERIFY(reply.ok());
        console.go(5);
        QTRY_VERIFY(console.find<QTableView>(QStringLiteral("accountsTable")));
        QTRY_COMPARE(console.rows(QStringLiteral("accountsTable")).size(), 5);
        QVERIFY(console.click(QStringLiteral("accountsTable"), QStringLiteral("A |")));
        console.shoot(QStringLiteral("money-columns-%1").arg(size.width()));
        const QFont font = theme::font(theme::TextRole::Body);
        for (const char* name : {"accountsTable", "accountHistoryTable", "sumsTable", "holdsTable"}) {
            if (name == QLatin1String("sumsTable")) console.find<QTabBar>(QStringLiteral("moneyPages"))->setCurrentIndex(money::MoneyPlace::Books);
            if (name == QLatin1String("holdsTable")) console.find<QTabBar>(QStringLiteral("moneyLocks"))->setCurrentIndex(money::MoneyPlace::Holds);
            QTRY_VERIFY(name == QLatin1String("holdsTable") || !console.rows(QLatin1String(name)).isEmpty());
            auto* table = console.find<QTableView>(QLatin1String(name));
            QVERIFY2(table, name);
            QVERIFY2(table->horizontalScrollBar()->maximum() == 0, name);
            int amounts = 0;
            for (int column = 0; column < table->model()->columnCount(); ++column) {
                const auto* delegate = qobject_cast<widgets::AmountDelegate*>(table->itemDelegateForColumn(column));
                if (!delegate || table->isColumnHidden(column)) continue;
                ++amounts;
                const double room = table->columnWidth(column) - 2 * theme::grid::cellPad;
                const auto fits = [&](const widgets::Amount& amount) {
                    const double needs = widgets::amountWidth(font, amount, delegate->hasCurrency());
                    return room + 0.5 >= needs ? QString() : QStringLiteral("%1, column %2: %3 needs %4 of %5").arg(QLatin1String(name)).arg(column).arg(widgets::amountText(amount)).arg(needs).arg(room);
                };
                QCOMPARE(fits({9'999'999, QStringLiteral("EUR"), 2}), QString());
                for (int row = 0; row < table->model()->rowCount(); ++row)
                    if (const QVariant shown = table->model()->index(row, column).data(widgets::AmountRole); shown.canConvert<widgets::Amount>()) QCOMPARE(fits(shown.value<widgets::Amount>()), QString());
            }
            QVERIFY2(amounts > 0, name);
        }
    }
};

INDOUBT_TEST(MoneyColumnsTest);
#include "money_columns_test.moc"
