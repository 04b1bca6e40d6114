// SPDX-License-Identifier: GPL-3.0-or-later
// Sorting a small table by a click on a column header.
#include <QAbstractItemModelTester>
#include <QHeaderView>
#include <QSignalSpy>

#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"

using namespace indoubt::console;
using namespace indoubt::console::widgets;

namespace {

CellRow payment(const QString& name, qint64 minor, const QString& currency, const QString& count, qint64 ageNs) {
    Cell amount{amountText({minor, currency, 2})}, age{QStringLiteral("%1 s").arg(ageNs)};
    amount.amount = Amount{minor, currency, 2};
    age.number = ageNs;
    return {{{name}, amount, {count}, age}, RowTint::None, name};
}

struct Sorted {
    Sorted() : table("sorted", "Sorted", &model, nullptr) {
        table.sortByHead();
        table.resize(500, 300);
        table.show();
        model.setRows(rows);
    }
    void clickHead(const char* id) {
        auto* header = table.horizontalHeader();
        const int column = table.columnOf(id);
        QTest::mouseClick(header->viewport(), Qt::LeftButton, {}, {header->sectionViewportPosition(column) + 10, 10});
    }
    QString names() const {
        QString all;
        for (int row = 0; row < model.rowCount(); ++row) all += model.index(row, 0).data().toString();
        return all;
    }
    QList<CellRow> rows{payment("b", 900, "EUR", "12,400", 70), payment("a", 10000, "EUR", "9", 8), payment("c", 500, "CHF", "1,300", 600)};
    CellsModel model{{{"name", "name", 100}, {"amount", "amount", 100}, {"count", "count", 100}, {"age", "age", 100}}, nullptr};
    QAbstractItemModelTester tester{&model, QAbstractItemModelTester::FailureReportingMode::Fatal};
    DataTable table;
};

}  // namespace

class WidgetsSortTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    void each_column_is_sorted_by_its_value() {
        Sorted list;
        QCOMPARE(list.names(), QString("bac"));
        const std::pair<const char*, const char*> orders[] = {{"name", "abc"}, {"amount", "cba"}, {"count", "acb"}, {"age", "abc"}};
        for (const auto& [column, order] : orders) {
            list.clickHead(column);
            QCOMPARE(list.names(), QString(order));
        }
        QCOMPARE(list.model.headerData(3, Qt::Horizontal, Qt::DisplayRole).toString(), QString("age ↑"));
        list.clickHead("age");
        QCOMPARE(list.names(), QString("cba"));
        list.clickHead("age");
        QCOMPARE(list.names(), QString("bac"));  // the original order
    }

    void new_rows_are_sorted_in_and_the_selection_is_kept() {
        Sorted list;
        list.clickHead("amount");
        list.table.setCurrentIndex(list.model.index(1, 0));
        const auto chosen = [&] { return list.table.currentIndex().data().toString(); };
        QCOMPARE(chosen(), QString("b"));
        QCOMPARE(list.model.given(1), 0);
        const QSignalSpy choices(&list.table, &DataTable::rowChosen);
        list.table.letGo();
        list.rows.prepend(payment("d", 100, "CHF", "1", 1));
        CellRow sum = payment("=", 0, "CHF", "0", 0);
        sum.tint = RowTint::Sum;
        list.rows.prepend(sum);
        list.model.setRows(list.rows);
        QCOMPARE(list.names(), QString("dcba="));  // the total stays last
        QCOMPARE(chosen(), QString("b"));
        list.clickHead("amount");
        QCOMPARE(list.names(), QString("abcd="));
        QCOMPARE(chosen(), QString("b"));
        QVERIFY(list.table.selectionModel()->isRowSelected(1, {}));
        QCOMPARE(choices.count(), 0);  // no selection was signalled
        QCOMPARE(list.model.shown(list.model.given(1)), 1);
    }

    void rows_do_not_move_under_the_pointer() {
        Sorted list;
        list.clickHead("age");
        list.table.setHandRest(3'600'000);
        QTest::mouseClick(list.table.viewport(), Qt::LeftButton, {}, {20, 30});
        QVERIFY(list.table.holds());
        list.rows[0] = payment("b", 900, "EUR", "12,400", 1);
        list.model.setRows(list.rows);
        QCOMPARE(list.names(), QString("abc"));
        list.table.letGo();
        QCOMPARE(list.names(), QString("bac"));
    }
};

INDOUBT_TEST(WidgetsSortTest);
#include "widgets_sort_test.moc"
