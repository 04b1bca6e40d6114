// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// What a person moved, hid or tore off is there again the next time, on the same screens.
#include <QMenu>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSplitter>
#include <QSettings>
#include <QStandardItemModel>

#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "shell/tour/first_run.h"
#include "shell/frame/layout_keeper.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/data_table.h"

using namespace indoubt;
using namespace indoubt::console;

namespace {

void drag(QSplitter& splitter, int by) {
    auto* handle = splitter.handle(1);
    const QPoint from = handle->rect().center(), to = splitter.orientation() == Qt::Horizontal ? from + QPoint(by, 0) : from + QPoint(0, by);
    QTest::mousePress(handle, Qt::LeftButton, {}, from);
    QMouseEvent move(QEvent::MouseMove, to, handle->mapToGlobal(to), Qt::LeftButton, Qt::LeftButton, {});
    QApplication::sendEvent(handle, &move);
    QTest::mouseRelease(handle, Qt::LeftButton, {}, from);
}

std::unique_ptr<shell::MainWindow> open(const QString& directory) {
    shell::Options options;
    options.dataDirectory = directory;
    auto window = std::make_unique<shell::MainWindow>(options);
    window->resize(1440, 900);
    window->show();
    return window;
}

}  // namespace

class ShellLayoutTest : public QObject {
    Q_OBJECT
  private slots:
    void init() {
        QSettings().clear();
        QSettings().setValue(QStringLiteral("story/done"), true);
        qputenv("XDG_RUNTIME_DIR", m_directory.path().toUtf8());
    }

    void the_story_goes_on_where_it_was_and_with_the_same_payment() {
        QSettings().setValue(QStringLiteral("story/done"), false);
        const QString data = m_directory.filePath(QStringLiteral("story"));
        const auto act = [](shell::MainWindow& window) {
            return QTest::qWaitFor([&] {
                for (auto* button : window.findChildren<QAbstractButton*>(QStringLiteral("story.act")))
                    if (button->isVisible() && button->isEnabled()) return button->click(), true;
                return false;
            }, tests::wait_limit_ms);
        };
        {
            auto window = open(data);
            QTRY_VERIFY_WITH_TIMEOUT(window->live() && window->context().feed->newest().account_count() >= 5, 15000);
            QCOMPARE(window->firstRun()->step(), 1);
            QVERIFY(act(*window));
            QTRY_COMPARE_WITH_TIMEOUT(window->firstRun()->step(), 2, 10000);
            window->close();
            QTRY_VERIFY_WITH_TIMEOUT(!window->host()->busy(), 10000);
        }
        {
            // The second step shows messages and forced writes, which no log keeps: it needs a payment of this start.
            auto window = open(data);
            QTRY_VERIFY_WITH_TIMEOUT(window->live() && window->context().feed->newest().account_count() >= 5, 15000);
            QCOMPARE(window->places()->current(), QStringLiteral("story"));
            QCOMPARE(window->firstRun()->step(), 1);
            QVERIFY(act(*window));
            QTRY_COMPARE_WITH_TIMEOUT(window->firstRun()->step(), 2, 10000);
            QVERIFY(act(*window));
            QCOMPARE(window->firstRun()->step(), 3);
            window->close();
            QTRY_VERIFY_WITH_TIMEOUT(!window->host()->busy(), 10000);
        }
        {
            auto window = open(data);
            QTRY_VERIFY_WITH_TIMEOUT(window->live(), 15000);
            QCOMPARE(window->places()->current(), QStringLiteral("story"));
            QCOMPARE(window->firstRun()->step(), 3);
            // Over the timeline of another payment stands that the story waits. So it does, also after a restart.
            const auto other = window->host()->client()->submit(tests::story_payment("INV-1"), std::nullopt, client::Wait::applied);
            QVERIFY(other.ok());
            QTRY_VERIFY(window->context().feed->newest().find(other->xid));
            window->context().navigator->openPayment(QStringLiteral("timeline"), other->xid);
            QTRY_COMPARE(window->places()->current(), QStringLiteral("timeline"));
            QVERIFY(window->firstRun()->reminder()->isVisible());
            window->close();
            QTRY_VERIFY_WITH_TIMEOUT(!window->host()->busy(), 10000);
        }
        {
            auto window = open(data);
            QTRY_VERIFY_WITH_TIMEOUT(window->live(), 15000);
            QCOMPARE(window->places()->current(), QStringLiteral("story"));
            QCOMPARE(window->firstRun()->step(), 3);
            window->context().navigator->open(QStringLiteral("watch"));
            window->close();
            QTRY_VERIFY_WITH_TIMEOUT(!window->host()->busy(), 10000);
        }
        base::Xid bad;
        {
            // Left for another place, it waits behind that, and says so.
            auto window = open(data);
            QTRY_VERIFY_WITH_TIMEOUT(window->live(), 15000);
            QCOMPARE(window->places()->current(), QStringLiteral("watch"));
            QVERIFY(window->firstRun()->unfinished());
            QVERIFY(window->firstRun()->reminder()->isVisible());
            window->firstRun()->reminder()->findChild<QAbstractButton*>()->click();
            QCOMPARE(window->places()->current(), QStringLiteral("story"));
            QVERIFY(act(*window));
            QTRY_COMPARE_WITH_TIMEOUT(window->firstRun()->step(), 4, 15000);
            bad = window->firstRun()->badPayment();
        }
        {
            // T came back with the cluster and had decided: the same payment has committed, and nobody pays twice.
            auto window = open(data);
            QTRY_COMPARE_WITH_TIMEOUT(window->firstRun()->step(), 6, 20000);
            QCOMPARE(window->places()->current(), QStringLiteral("story"));
            QCOMPARE(window->firstRun()->badPayment(), bad);
            QVERIFY(window->findChild<QLabel*>(QStringLiteral("story.words")));
            const auto& view = window->context().feed->newest();
            QCOMPARE(view.find(bad)->state, view::PaymentState::committed);
            // Two payments of the second step, INV-1, and this one.
            const auto* money = window->findChild<QTableView*>(QStringLiteral("storyMoney"))->model();
            const auto mara = [&] {
                QStringList cells;
                for (int column = 2; column < 5; ++column) cells << money->index(0, column).data().toString();
                return cells.join(QStringLiteral(" | "));
            };
            QTRY_COMPARE(mara(), QString::fromUtf8("2,120.00 EUR | −120.00 EUR | 2,000.00 EUR"));
        }
        {
            auto window = open(data);
            QTRY_VERIFY_WITH_TIMEOUT(window->live(), 15000);
            QVERIFY(!window->firstRun()->active());
            QVERIFY(window->context().commands->run(QStringLiteral("story.begin")));
        }
        auto window = open(data);  // told once more, it waits like the first time
        QTRY_VERIFY_WITH_TIMEOUT(window->live(), 15000);
        QVERIFY(window->firstRun()->unfinished());
    }

    // Nothing moves after the first look at a place.
    void a_place_is_laid_out_when_it_is_first_seen_data() {
        QTest::addColumn<QSize>("size");
        QTest::newRow("1440") << QSize(1440, 900);
        QTest::newRow("1100") << QSize(1100, 700);
    }
    void a_place_is_laid_out_when_it_is_first_seen() {
        QFETCH(QSize, size);
        QSettings().setValue(QStringLiteral("window/place"), QStringLiteral("lab"));
        auto window = open(m_directory.filePath(QLatin1String(QTest::currentDataTag())));
        window->resize(size);
        QTRY_VERIFY_WITH_TIMEOUT(window->live(), 15000);
        const auto panes = [&] {
            QStringList found;
            for (const auto* pane : window->findChildren<QWidget*>(QRegularExpression(QStringLiteral("(Pane|Filter)$"))))
                if (const QPoint at = pane->mapTo(window.get(), QPoint()); pane->isVisible())
                    found << QStringLiteral("%1 at %2,%3 %4x%5").arg(pane->objectName()).arg(at.x()).arg(at.y()).arg(pane->width()).arg(pane->height());
            return found;
        };
        for (const char* place : {"watch", "desk", "log", "money"}) {
            window->context().navigator->open(QLatin1String(place));
            const QStringList first = panes();
            QVERIFY(!first.isEmpty());
            QVERIFY(tests::drain(*window->context().executor));
            QCOMPARE(panes(), first);
        }
    }

    void dividers_columns_and_windows_of_their_own_come_back() {
        const QString data = m_directory.filePath(QStringLiteral("a"));
        QList<int> wanted;
        {
            auto window = open(data);
            QTRY_VERIFY_WITH_TIMEOUT(window->live(), 15000);
            window->context().navigator->open(QStringLiteral("desk"));
            auto* columns = window->findChild<QSplitter*>(QStringLiteral("deskQueues"));
            const auto before = columns->sizes();
            drag(*columns, 40);
            wanted = columns->sizes();
            QVERIFY(wanted != before);

            window->context().navigator->open(QStringLiteral("watch"));
            auto* table = window->findChild<widgets::DataTable*>(QStringLiteral("paymentsTable"));
            const std::unique_ptr<QMenu> menu(table->columnsMenu(nullptr));
            bool hidden = false;
            for (auto* entry : menu->actions())
                if (entry->text() == QLatin1String("amount")) {
                    entry->setChecked(false);
                    hidden = table->isColumnHidden(entry->data().toInt());
                }
            QVERIFY(hidden);
            window->places()->tearOff(QStringLiteral("money"));
            window->close();
            QTRY_VERIFY_WITH_TIMEOUT(!window->host()->busy(), 10000);
        }
        auto window = open(data);
        QTRY_VERIFY_WITH_TIMEOUT(window->live(), 15000);
        QVERIFY(window->places()->isTornOff(QStringLiteral("money")));
        window->context().navigator->open(QStringLiteral("desk"));
        auto* columns = window->findChild<QSplitter*>(QStringLiteral("deskQueues"));
        QTRY_COMPARE(columns->sizes(), wanted);
        window->context().navigator->open(QStringLiteral("watch"));
        auto* table = window->findChild<widgets::DataTable*>(QStringLiteral("paymentsTable"));
        const std::unique_ptr<QMenu> menu(table->columnsMenu(nullptr));
        for (auto* entry : menu->actions())
            if (entry->text() == QLatin1String("amount")) QVERIFY(!entry->isChecked() && table->isColumnHidden(entry->data().toInt()));
        window->places()->bringAllBack();
    }

    void a_window_of_its_own_goes_with_the_console() {
        {
            auto window = open(m_directory.filePath(QStringLiteral("c")));
            QTRY_VERIFY_WITH_TIMEOUT(window->live(), 15000);
            window->places()->tearOff(QStringLiteral("log"));
        }
        for (const auto* left : QApplication::topLevelWidgets()) QVERIFY2(!left->objectName().startsWith(QLatin1String("window.")), qPrintable(left->objectName()));
    }

    // The least a window may have, and the two sizes of the design.
    void no_list_scrolls_sideways_at_any_size() {
        auto window = open(m_directory.filePath(QStringLiteral("b")));
        QTRY_VERIFY_WITH_TIMEOUT(window->live(), 15000);
        QStringList sideways;
        for (const QSize size : {QSize(1440, 900), QSize(1280, 720), window->minimumSize()}) {
            window->resize(size);
            for (const char* place : {"watch", "desk", "timeline", "log", "money", "lab", "admin"}) {
                window->context().navigator->open(QString::fromLatin1(place));
                QTest::qWait(60);
                for (auto* table : window->places()->currentPlace()->findChildren<QTableView*>())
                    // Qt hides a scroll bar only in a later pass of the event loop than the one in which the columns begin to fit.
                    if (!QTest::qWaitFor([table] { return !table->isVisible() || !table->horizontalScrollBar()->isVisible(); }, 3000)) sideways << QStringLiteral("%1 in %2 at %3").arg(table->objectName(), QLatin1String(place)).arg(size.width());
            }
        }
        QVERIFY2(sideways.isEmpty(), qPrintable(sideways.join(QStringLiteral("; "))));
    }

    void a_layout_belongs_to_its_screens() {
        const QString key = shell::LayoutKeeper::key(QStringLiteral("split.x.h"));
        QVERIFY(key.startsWith(QLatin1String("layout/")) && key.endsWith(QLatin1String("/split.x.h")));
        QCOMPARE(key, shell::LayoutKeeper::key(QStringLiteral("split.x.h")));
    }

    void the_last_column_cannot_be_hidden_and_what_the_layout_hides_says_so() {
        widgets::DataTable table;
        QStandardItemModel model(1, 3);
        model.setHorizontalHeaderLabels({QStringLiteral("one"), QStringLiteral("two"), QStringLiteral("three")});
        table.setModel(&model);
        table.setColumns({40, 40, -1});
        table.setColumnHidden(1, true);
        std::unique_ptr<QMenu> menu(table.columnsMenu(nullptr));
        QStringList entries;
        for (auto* entry : menu->actions())
            if (entry->isCheckable()) entries << entry->text();
        QCOMPARE(entries, (QStringList{QStringLiteral("one"), QStringLiteral("two (does not fit)")}));
        menu->actions().front()->setChecked(false);
        QVERIFY(table.isColumnHidden(0));
        table.setColumnHidden(0, false);  // the layout has room for it; the person does not want it
        QVERIFY(table.isColumnHidden(0));
        menu.reset(table.columnsMenu(nullptr));
        menu->actions()[1]->setChecked(true);  // asked for where it has no room: shown, if it has to scroll
        QVERIFY(!table.isColumnHidden(1));
        menu.reset(table.columnsMenu(nullptr));
        menu->actions()[1]->setChecked(false);
        QVERIFY(table.isColumnHidden(1));
    }

    // Dragged by its head; a layout's own wish gives way to it, and the menu gives the order back.
    void the_order_that_was_dragged_stays_and_can_be_given_back() {
        QStandardItemModel model(1, 4);
        model.setHorizontalHeaderLabels({QStringLiteral("one"), QStringLiteral("two"), QStringLiteral("three"), QStringLiteral("four")});
        const auto made = [&] {
            auto table = std::make_unique<widgets::DataTable>();
            table->setObjectName(QStringLiteral("ordered"));
            table->resize(600, 100);
            table->setModel(&model);
            table->setColumns({60, 60, -1, 60});
            table->placeColumn(3, 0);
            table->show();
            return table;
        };
        const auto order = [](const widgets::DataTable& table) {
            QString letters;
            for (int visual = 0; visual < 4; ++visual) letters += QString::number(table.horizontalHeader()->logicalIndex(visual));
            return letters;
        };
        auto table = made();
        QCOMPARE(order(*table), QStringLiteral("3012"));
        auto* head = table->horizontalHeader();
        QTest::mousePress(head->viewport(), Qt::LeftButton, {}, {90, 8});  // "one", behind "four"
        QTest::mouseMove(head->viewport(), {110, 8});
        QTest::mouseMove(head->viewport(), {160, 8});
        QTest::mouseRelease(head->viewport(), Qt::LeftButton, {}, {160, 8});
        QCOMPARE(order(*table), QStringLiteral("3102"));
        table->placeColumn(3, 3);
        QCOMPARE(order(*table), QStringLiteral("3102"));
        table = made();
        QCOMPARE(order(*table), QStringLiteral("3102"));
        const std::unique_ptr<QMenu> menu(table->columnsMenu(nullptr));
        for (auto* entry : menu->actions())
            if (entry->text() == QLatin1String("Reset column order")) entry->trigger();
        QCOMPARE(order(*table), QStringLiteral("3012"));
        QCOMPARE(order(*made()), QStringLiteral("3012"));
    }

    // Each table for itself, over layouts and the end of the program; the menu gives the widths of the layout back.
    void a_width_that_was_dragged_stays_and_can_be_given_back() {
        QStandardItemModel model(1, 3);
        model.setHorizontalHeaderLabels({QStringLiteral("one"), QStringLiteral("two"), QStringLiteral("three")});
        const auto made = [&](const QString& name) {
            auto table = std::make_unique<widgets::DataTable>();
            table->setObjectName(name);
            table->resize(600, 100);
            table->setModel(&model);
            table->setColumns({40, 60, -1});
            table->show();
            return table;
        };
        auto table = made(QStringLiteral("widths"));
        table->setColumns({44, 64, -1});  // the layout, for a narrower window: nobody has dragged
        QCOMPARE(made(QStringLiteral("widths"))->columnWidth(1), 60);
        const auto dragEdge = [&](int column, int by) {
            auto* head = table->horizontalHeader();
            const int edge = head->sectionViewportPosition(column) + head->sectionSize(column) - 1;
            QTest::mousePress(head->viewport(), Qt::LeftButton, {}, {edge, 8});
            QTest::mouseMove(head->viewport(), {edge + by / 2, 8});
            QTest::mouseMove(head->viewport(), {edge + by, 8});
            QTest::mouseRelease(head->viewport(), Qt::LeftButton, {}, {edge + by, 8});
        };
        dragEdge(1, 36);
        const int dragged = table->columnWidth(1);
        QVERIFY2(dragged > 80, qPrintable(QString::number(dragged)));
        table->setColumns({40, 60, -1});
        QCOMPARE(table->columnWidth(1), dragged);
        QCOMPARE(table->columnWidth(0), 40);
        table = made(QStringLiteral("widths"));
        QCOMPARE(table->columnWidth(1), dragged);
        QCOMPARE(made(QStringLiteral("other"))->columnWidth(1), 60);
        const std::unique_ptr<QMenu> menu(table->columnsMenu(nullptr));
        for (auto* entry : menu->actions())
            if (entry->text() == QLatin1String("Reset column widths")) entry->trigger();
        QCOMPARE(table->columnWidth(1), 60);
        QCOMPARE(made(QStringLiteral("widths"))->columnWidth(1), 60);

        // So does that of the column which else takes what room there is.
        const int whole = table->columnWidth(2);
        dragEdge(2, -200);
        const int narrow = table->columnWidth(2);
        QVERIFY2(narrow < whole - 150, qPrintable(QString::number(narrow)));
        table->resize(700, 100);
        QCOMPARE(table->columnWidth(2), narrow);
        QCOMPARE(made(QStringLiteral("widths"))->columnWidth(2), narrow);
    }

    // A later version has a new column between the others.
    void a_choice_of_columns_stays_with_its_column() {
        const auto hidden = [](const QString& name, const QStringList& ids, const QStringList& counted) {
            QStandardItemModel model(1, static_cast<int>(ids.size()));
            model.setHorizontalHeaderLabels(ids);
            widgets::DataTable table;
            table.setObjectName(name);
            table.setModel(&model);
            table.setColumnIds(ids, counted);
            table.show();
            QString all;
            for (int column = 0; column < ids.size(); ++column)
                if (table.isColumnHidden(column)) all += ids[column];
            const std::unique_ptr<QMenu> menu(table.columnsMenu(nullptr));
            for (auto* entry : menu->actions())
                if (all.isEmpty() && entry->text() == QLatin1String("b")) entry->trigger();
            return all;
        };
        const QStringList before{QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c")};
        const QStringList after{QStringLiteral("a"), QStringLiteral("new"), QStringLiteral("b"), QStringLiteral("c")};
        QCOMPARE(hidden(QStringLiteral("named"), before, {}), QString());  // and hides b
        QCOMPARE(hidden(QStringLiteral("named"), after, before), QStringLiteral("b"));
        QSettings().setValue(QStringLiteral("columns/counted"), QStringList{QStringLiteral("1"), QStringLiteral("7"), QStringLiteral("gone")});
        QCOMPARE(hidden(QStringLiteral("counted"), after, before), QStringLiteral("b"));
    }

  private:
    QTemporaryDir m_directory;
};

INDOUBT_TEST(ShellLayoutTest);
#include "shell_layout_test.moc"
