// SPDX-License-Identifier: GPL-3.0-or-later
// Sorting the Log by a column covers all matching events, visible or not, and can return to causal order.
#include <QAbstractItemModelTester>
#include <QHeaderView>
#include <QRegularExpression>
#include <algorithm>
#include <future>

#include "console/places/timeline/timeline_scenes.h"
#include "places/log/log_model.h"
#include "places/log/log_pane.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/data_table.h"

using namespace indoubt;
using namespace indoubt::console;
using log::LogModel;

class LogSortTest : public QObject {
    Q_OBJECT

    static QStringList column(const log::LogPane& pane, int column) {
        QStringList texts;
        for (int row = 0; row < pane.model()->rowCount(); ++row) texts << pane.model()->index(row, column).data().toString();
        return texts;
    }
    static void click(const log::LogPane& pane, int column) {
        auto* head = pane.table()->horizontalHeader();
        QTest::mouseClick(head->viewport(), Qt::LeftButton, {}, {head->sectionViewportPosition(column) + 20, head->height() / 2});
    }
    // Empty cells come last, and equal ones stay in causal order.
    static bool isSorted(const QStringList& texts, bool down) {
        for (qsizetype i = 1; i < texts.size(); ++i) {
            const QString &one = texts[i - 1], &next = texts[i];
            if (one.isEmpty() && !next.isEmpty()) return false;
            const int order = one.compare(next, Qt::CaseInsensitive);
            if (!next.isEmpty() && (down ? order < 0 : order > 0)) return false;
        }
        return true;
    }

    // A part of the trace, as if the rest had not happened yet.
    tests::Trace part(std::size_t from, std::size_t to) const {
        const auto at = [this](std::size_t i) { return m_trace.events.begin() + static_cast<std::ptrdiff_t>(i); };
        return {{at(from), at(to)}, {}, 0};
    }
    // The numbers before a unit or after a word, for the cells that have one. These cells come before all others.
    static std::vector<double> numbers(const QStringList& cells, const QString& pattern) {
        const QRegularExpression number(pattern);
        std::vector<double> found;
        for (qsizetype i = 0; i < cells.size(); ++i) {
            const auto match = number.match(cells[i]);
            if (!match.hasMatch()) continue;
            if (found.size() != static_cast<std::size_t>(i)) return {};
            const QString unit = match.captured(2);
            found.push_back(match.captured(1).remove(u',').toDouble() * (unit == "ms" ? 1e3 : unit == "s" ? 1e6 : 1));
        }
        return found;
    }

  private slots:
    void initTestCase() {
        theme::Theme::install(*qApp, theme::ThemeChoice::Light);
        m_trace = tests::busy_trace(60);
    }
    void an_export_has_the_order_of_the_list() {
        tests::Surroundings s;
        log::LogPane pane(s.context());
        pane.resize(1368, 828);
        pane.show();
        s.show(m_trace);
        QTRY_VERIFY(!pane.counting() && pane.model()->rowCount() > 100);
        click(pane, LogModel::Title);
        QTRY_VERIFY(pane.model()->sort().has_value());
        std::vector<view::CsvCells> saved, listed;
        QVERIFY(pane.asTable().rows(nullptr, {}, [&](const view::CsvCells& cells) { saved.push_back(cells); }).ok());
        for (int row = 0; row < pane.model()->rowCount(); ++row) {
            const events::Event event = pane.model()->eventAt(row);
            listed.push_back(view::event_cells(event, pane.model()->paymentOf(event.xid), feed::csvLook(s.context())));
        }
        QVERIFY(saved == listed);
    }
    void a_header_click_sorts_all_events_data() {
        QTest::addColumn<QString>("filter");
        QTest::newRow("all") << QString();
        QTest::newRow("those that match") << QStringLiteral("kind:append");
    }
    void a_header_click_sorts_all_events() {
        QFETCH(QString, filter);
        tests::Surroundings s;
        log::LogPane pane(s.context());
        QAbstractItemModelTester tester(pane.model());
        pane.resize(1368, 828);
        pane.show();
        s.show(m_trace);
        pane.setFilter(filter);
        QTRY_VERIFY(!pane.counting() && pane.model()->rowCount() > 100);
        const QStringList numbers = column(pane, LogModel::Number);
        for (const int by : {int(LogModel::Title), int(LogModel::Reference), int(LogModel::Transaction)}) {
            for (const bool down : {false, true}) {
                click(pane, by);
                QTRY_VERIFY(pane.model()->sort() == widgets::ChosenSort(widgets::ColumnSort{by, down}));
                const QStringList texts = column(pane, by);
                QCOMPARE(texts.size(), numbers.size());
                QVERIFY2(isSorted(texts, down), qPrintable(texts.join(u'\n').left(2000)));
            }
            click(pane, by);
            QTRY_VERIFY(!pane.model()->sort());
            QCOMPARE(column(pane, LogModel::Number), numbers);
        }
    }
    void the_selection_is_kept_and_follow_mode_shows_the_newest_last() {
        tests::Surroundings s;
        log::LogPane pane(s.context());
        pane.resize(1368, 828);
        pane.show();
        s.show(m_trace);
        pane.table()->setCurrentIndex(pane.model()->index(7, 0));
        const events::EventRef chosen = pane.model()->eventAt(7).ref();
        click(pane, LogModel::Title);
        QTRY_VERIFY(pane.model()->sort());
        QCOMPARE(pane.mode(), log::LogMode::Causal);
        QCOMPARE(pane.model()->eventAt(pane.table()->currentIndex().row()).ref(), chosen);
        pane.setMode(log::LogMode::Follow);
        QTRY_VERIFY(!pane.model()->sort());
        QCOMPARE(pane.model()->eventAt(7).ref(), chosen);
    }

    void durations_and_record_numbers_are_sorted_as_numbers() {
        tests::Surroundings s;
        log::LogPane pane(s.context());
        pane.resize(1368, 828);
        pane.show();
        s.show(m_trace);
        for (const auto& [by, pattern] : {std::pair{int(LogModel::OnDisk), QStringLiteral(", ([\\d.]+) (µs|ms|s)$")},
                                          {int(LogModel::Detail), QStringLiteral("^record ([\\d,]+)()")}}) {
            for (const bool down : {false, true}) {
                click(pane, by);
                QTRY_VERIFY(pane.model()->sort() == widgets::ChosenSort(widgets::ColumnSort{by, down}));
                auto found = numbers(column(pane, by), pattern);
                if (down) std::reverse(found.begin(), found.end());
                QVERIFY2(found.size() > 20 && std::is_sorted(found.begin(), found.end()),
                         qPrintable(column(pane, by).mid(0, 60).join(u'\n')));
            }
        }
    }

    // Events arrive continuously, and sorting millions of them takes more than a second.
    void a_slow_sort_ends_though_more_events_come() {
        tests::Surroundings s;
        log::LogPane pane(s.context());
        pane.resize(1368, 828);
        pane.show();
        s.show(part(0, 500));
        QElapsedTimer sorting;
        sorting.start();
        click(pane, LogModel::Title);
        QTRY_COMPARE(pane.model()->rowCount(), 500);
        QTRY_VERIFY(pane.model()->sort());
        QTest::qWait(static_cast<int>(10 * sorting.elapsed()));  // The pause after the first sort must be over.
        std::promise<void> free;
        s.executor->scan<int>(
            &pane, [freed = free.get_future().share()](const std::stop_token&, const auto&) { freed.wait(); }, [](int) {});
        for (std::size_t from = 500; from < 800; from += 100) {
            s.show(part(from, from + 100));
            QTest::qWait(200);
            emit s.feed->secondPassed();
        }
        std::vector<int> shown;
        connect(pane.model(), &QAbstractItemModel::modelReset, &pane, [&] { shown.push_back(pane.model()->rowCount()); });
        free.set_value();
        QTRY_VERIFY(!shown.empty());
        QVERIFY2(shown.front() > 500 && shown.front() < 800, qPrintable(QString::number(shown.front())));
        QTRY_COMPARE_WITH_TIMEOUT(pane.model()->rowCount(), 800, 30'000);  // it pauses for ten times the duration of the sort
    }

    void visible_rows_stay_in_place_when_more_events_are_sorted_in() {
        tests::Surroundings s;
        log::LogPane pane(s.context());
        pane.resize(1368, 828);
        pane.show();
        s.show(part(0, 500));
        click(pane, LogModel::Title);
        QTRY_VERIFY(pane.model()->sort());
        auto* table = pane.table();
        const auto at = [&](int row) { return pane.model()->eventAt(row).ref(); };
        table->selectRow(3);
        const events::EventRef chosen = at(3);
        table->scrollTo(pane.model()->index(300, 0), QAbstractItemView::PositionAtTop);
        const events::EventRef read = at(table->rowAt(1));

        table->setHandRest(3'600'000);
        QTest::keyClick(table, Qt::Key_Shift);
        QVERIFY(table->holds());
        s.show(part(500, 800));
        emit s.feed->secondPassed();
        QCOMPARE(table->waiting(), 300);
        QCOMPARE(pane.model()->rowCount(), 500);

        table->letGo();
        QTRY_COMPARE(pane.model()->rowCount(), 800);
        QCOMPARE(table->waiting(), 0);
        QCOMPARE(at(table->rowAt(1)), read);
        QCOMPARE(at(table->currentIndex().row()), chosen);
        QVERIFY(table->selectionModel()->isRowSelected(table->currentIndex().row()));
    }

  private:
    tests::Trace m_trace;
};

INDOUBT_TEST(LogSortTest);
#include "log_sort_test.moc"
