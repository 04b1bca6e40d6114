// SPDX-License-Identifier: GPL-3.0-or-later
// Amounts and tables: digits that stand in columns, and lists that stand still under the hand.
#include <QAbstractItemModelTester>
#include <QApplication>
#include <QClipboard>
#include <QElapsedTimer>
#include <QFileDialog>
#include <QHeaderView>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QStandardItemModel>
#include <QTreeView>
#include <QVBoxLayout>

#include "support/test_main.h"
#include "ui/theme/fonts.h"
#include "ui/theme/theme.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/file_columns.h"

using namespace indoubt::console;
using namespace indoubt::console::widgets;

namespace {

std::unique_ptr<QStandardItemModel> model(int rows) {
    auto made = std::make_unique<QStandardItemModel>(rows, 3);
    made->setHorizontalHeaderLabels({"reference", "amount", "note"});
    for (int r = 0; r < rows; ++r) {
        made->setItem(r, 0, new QStandardItem(QStringLiteral("INV-%1").arg(r)));
        made->setItem(r, 1, new QStandardItem(QStringLiteral("%1.00 EUR").arg(r)));
        made->setItem(r, 2, new QStandardItem(QStringLiteral("note \"%1\", fine").arg(r)));
    }
    return made;
}

}  // namespace

class WidgetsTableTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void digits_stand_in_cells_of_one_width();
    void money_of_every_currency_has_its_own_minor_units();
    void decimal_points_stand_in_one_column();
    void no_digit_of_an_amount_is_ever_cut_off();
    void table_moves_by_letters_and_copies_the_row();
    void table_of_a_million_rows_opens_and_scrolls();
    void a_list_stands_still_only_while_a_hand_is_on_it();
    void what_waits_is_said_and_taken_with_one_click();
    void the_file_dialog_shows_all_its_columns();
    void titles_of_columns_are_as_high_as_their_letters();
};

void WidgetsTableTest::digits_stand_in_cells_of_one_width() {
    const QFont f = theme::font(theme::TextRole::Body);
    QCOMPARE(theme::tabularWidth(f, "111.11"), theme::tabularWidth(f, "888.88"));
}

void WidgetsTableTest::money_of_every_currency_has_its_own_minor_units() {
    QCOMPARE(amountText({12000, "EUR", 2}), QString("120.00 EUR"));
    QCOMPARE(amountText({184000, "JPY", 0}), QString("184,000 JPY"));
    QCOMPARE(amountText({812450, "KWD", 3}), QString("812.450 KWD"));
    QCOMPARE(amountText({5, "EUR", 2}), QString("0.05 EUR"));
    QCOMPARE(amountText({-12000, "EUR", 2}), QString("−120.00 EUR"));
    QCOMPARE(amountText({11940, "EUR", 2}, true), QString("+119.40 EUR"));
    QCOMPARE(amountText({std::numeric_limits<qint64>::min(), "JPY", 0}), QString("−9,223,372,036,854,775,808 JPY"));
}

void WidgetsTableTest::decimal_points_stand_in_one_column() {
    // The last column of ink left of the point is the same for all three currencies, to a pixel.
    const theme::Tokens& t = theme::Tokens::light();
    QList<int> ends;
    for (const Amount& amount : {Amount{100, "JPY", 0}, Amount{10000, "EUR", 2}, Amount{100000, "KWD", 3}}) {
        QImage image(200, 24, QImage::Format_RGB32);
        image.fill(t.surface);
        QPainter p(&image);
        p.setFont(theme::font(theme::TextRole::Body));
        paintAmount(p, QRectF(0, 0, 200, 24), amount, t);
        p.end();
        const int point = 200 - amountCurrencyColumn - 32;
        int last = -1;
        for (int x = 0; x < point; ++x)
            for (int y = 0; y < 24; ++y)
                if (qGray(image.pixel(x, y)) < 160) last = x;
        ends << last;
    }
    QVERIFY(ends[0] > 100);
    QCOMPARE(ends[1], ends[0]);
    QCOMPARE(ends[2], ends[0]);
}

void WidgetsTableTest::no_digit_of_an_amount_is_ever_cut_off() {
    const theme::Tokens& t = theme::Tokens::light();
    const auto inked = [&](const Amount& amount, int width) {  // left of the currency; inside the box, and outside on its left
        QImage image(400, 24, QImage::Format_RGB32);
        image.fill(t.surface);
        QPainter p(&image);
        p.setFont(theme::font(theme::TextRole::Body));
        paintAmount(p, QRectF(400 - width, 0, width, 24), amount, t);
        p.end();
        std::pair<int, int> ink;
        for (int x = 0; x < 400 - amountCurrencyColumn; ++x)
            for (int y = 0; y < 24; ++y)
                if (qGray(image.pixel(x, y)) < 160) ++(x >= 400 - width ? ink.first : ink.second);
        return ink;
    };
    // Wide enough once it leaves its column: the same digits, the same size.
    const Amount yen{1'250'000, "JPY", 0}, long_yen{9'223'372'036'854, "JPY", 0};
    const int aligned = inked(yen, 200).first;
    QVERIFY(aligned > 50);
    QCOMPARE(inked(yen, 106).first, aligned);
    QCOMPARE(inked(yen, 106).second, 0);
    // Too wide for that: smaller, and still all of it inside.
    QVERIFY(inked(long_yen, 110).first > aligned / 2);
    QCOMPARE(inked(long_yen, 110).second, 0);
}

void WidgetsTableTest::table_moves_by_letters_and_copies_the_row() {
    const auto rows = model(30);
    const QAbstractItemModelTester tester(rows.get(), QAbstractItemModelTester::FailureReportingMode::QtTest);
    DataTable table;
    table.setModel(rows.get());
    table.setColumns({100, 100, -1});
    table.resize(500, 300);
    table.show();
    QVERIFY(QTest::qWaitForWindowExposed(&table));
    table.setFocus();
    table.setCurrentIndex(rows->index(0, 0));
    QSignalSpy chosen(&table, &DataTable::rowChosen), activated(&table, &DataTable::rowActivated);
    QTest::keyClick(&table, Qt::Key_J);
    QTest::keyClick(&table, Qt::Key_J);
    QTest::keyClick(&table, Qt::Key_K);
    QCOMPARE(table.currentIndex().row(), 1);
    QCOMPARE(chosen.count(), 3);
    QTest::keyClick(&table, Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(QApplication::clipboard()->text(), QString("INV-1\t1.00 EUR\tnote \"1\", fine"));
    QTest::keyClick(&table, Qt::Key_Return);
    QCOMPARE(activated.count(), 1);
    QTest::keyClick(&table, Qt::Key_End);
    QCOMPARE(table.currentIndex().row(), 29);
    table.setSingleKeys(false);
    QTest::keyClick(&table, Qt::Key_K);
    QCOMPARE(table.currentIndex().row(), 29);
    QCOMPARE(table.rowHeight(3), 24);
}

void WidgetsTableTest::table_of_a_million_rows_opens_and_scrolls() {
    class Big : public QAbstractTableModel {
      public:
        int rowCount(const QModelIndex& = {}) const override { return 1'000'000; }
        int columnCount(const QModelIndex& = {}) const override { return 12; }
        QVariant data(const QModelIndex& index, int role) const override {
            return role == Qt::DisplayRole ? QVariant(index.row() * 12 + index.column()) : QVariant();
        }
    } big;
    DataTable table;
    QElapsedTimer clock;
    clock.start();
    table.setModel(&big);
    table.resize(1300, 480);
    table.show();
    QVERIFY(QTest::qWaitForWindowExposed(&table));
    qInfo("shown after %lld ms", clock.elapsed());
    table.scrollToBottom();
    QVERIFY(table.atEnd());
    QImage image(1300, 480, QImage::Format_ARGB32_Premultiplied);
    table.viewport()->render(&image);  // warm
    double best = 1e9;
    for (int i = 0; i < 10; ++i) {
        clock.restart();
        table.viewport()->render(&image);
        best = std::min(best, clock.nsecsElapsed() / 1e6);
    }
    qInfo("a repaint of 20 rows and 12 columns takes %.1f ms", best);
}

// The pointer over the rows, or a key, is a hand; focus alone is none, and neither is a pointer that somebody has left lying there.
void WidgetsTableTest::a_list_stands_still_only_while_a_hand_is_on_it() {
    const auto rows = model(40);
    QWidget window;
    auto* layout = new QVBoxLayout(&window);
    auto* table = new DataTable;
    table->setModel(rows.get());
    auto* other = new QLineEdit;
    layout->addWidget(table);
    layout->addWidget(other);
    window.resize(400, 300);
    window.show();
    window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window));
    QSignalSpy held(table, &DataTable::holdChanged);
    table->setFocus();
    QVERIFY(!table->holds());
    QTest::mouseMove(table->viewport(), {50, 40});
    QVERIFY(table->holds());
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(table, &leave);
    QVERIFY(!table->holds());
    QTest::keyClick(table, Qt::Key_Down);
    QVERIFY(table->holds());
    other->setFocus();
    QVERIFY(!table->holds());
    QCOMPARE(held.count(), 4);
    table->setHandRest(1);
    QTest::mouseMove(table->viewport(), {60, 50});
    QTRY_VERIFY(!table->holds());
}

void WidgetsTableTest::what_waits_is_said_and_taken_with_one_click() {
    const auto rows = model(40);
    DataTable table;
    table.setModel(rows.get());
    table.resize(400, 300);
    table.show();
    QVERIFY(QTest::qWaitForWindowExposed(&table));
    QTest::mouseMove(table.viewport(), {50, 40});
    QVERIFY(table.holds());
    table.followEnd();  // as a list does that follows its newest row
    QVERIFY(table.atEnd());
    QCOMPARE(table.verticalScrollBar()->value(), 0);
    auto* button = table.findChild<QPushButton*>(QStringLiteral("newRows"));
    QVERIFY(button && button->isVisible() && button->text().endsWith(QStringLiteral("new")));
    QVERIFY(table.viewport()->geometry().contains(button->geometry()));  // It covers no column heading.
    QTest::mouseClick(button, Qt::LeftButton);
    QVERIFY(!table.holds() && !button->isVisible());
    QCOMPARE(table.verticalScrollBar()->value(), table.verticalScrollBar()->maximum());
}

void WidgetsTableTest::the_file_dialog_shows_all_its_columns() {
    QFileDialog dialog;
    dialog.setOption(QFileDialog::DontUseNativeDialog);
    widenColumns(dialog);
    dialog.show();
    QVERIFY(QTest::qWaitForWindowExposed(&dialog));
    const auto* header = dialog.findChild<QTreeView*>(QStringLiteral("treeView"))->header();
    QVERIFY2(header->length() <= header->width(), qPrintable(QStringLiteral("%1 of %2").arg(header->length()).arg(header->width())));
}

// Those of Qt's own lists, which do not draw their heads as ours do.
void WidgetsTableTest::titles_of_columns_are_as_high_as_their_letters() {
    const QString title = QStringLiteral("\u00c5gj|");
    QStandardItemModel one(1, 1);
    one.setHorizontalHeaderLabels({title});
    QTreeView tree;
    tree.setModel(&one);
    tree.show();
    QVERIFY(QTest::qWaitForWindowExposed(&tree));
    const QImage image = tree.header()->viewport()->grab({0, 0, tree.header()->sectionSize(0) / 2, tree.header()->height() - 1}).toImage();
    int top = image.height(), bottom = -1;
    for (int y = 0; y < image.height(); ++y)
        for (int x = 0; x < image.width(); ++x)
            if (image.pixel(x, y) != image.pixel(0, 0)) top = std::min(top, y), bottom = y;
    const int letters = QFontMetrics(tree.header()->font()).tightBoundingRect(title).height();
    QVERIFY2(letters > 10 && bottom - top + 1 >= letters - 1, qPrintable(QStringLiteral("%1 pixels of %2").arg(bottom - top + 1).arg(letters)));
}

INDOUBT_TEST(WidgetsTableTest);
#include "widgets_table_test.moc"
