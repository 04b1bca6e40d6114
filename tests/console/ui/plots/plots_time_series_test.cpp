// SPDX-License-Identifier: GPL-3.0-or-later
#include <QAccessible>
#include <QAction>
#include <QTableView>
#include <QApplication>
#include <QPainter>
#include <cmath>

#include "console/support/barriers.h"
#include "console/ui/theme/theme_gallery.h"
#include "ui/plots/plot_ticks.h"
#include "ui/plots/plot_values.h"
#include "ui/plots/time_series_plot.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

using namespace indoubt::console;
using namespace indoubt::console::plots;

class PlotsTimeSeriesTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void values_read_as_a_person_writes_them();
    void axis_tops_are_round();
    void clock_ticks_stand_apart_and_end_in_now();
    void one_slow_payment_leaves_the_others_readable();
    void a_burst_of_data_is_one_replot();
    void table_tells_what_the_lines_show();
    void before_it_has_a_window_it_names_no_time();
    void line_has_its_colour_and_the_gap_has_none();
    void a_value_that_stands_alone_is_drawn();
    void no_colour_of_the_other_theme_is_left();
};

void PlotsTimeSeriesTest::values_read_as_a_person_writes_them() {
    QCOMPARE(valueLabel(7500, false), QString("7.5k"));
    QCOMPARE(valueLabel(0, false), QString("0"));
    QCOMPARE(valueLabel(1, true), QString("1 ms"));
    QCOMPARE(valueLabel(100, true), QString("0.1 s"));
    QCOMPARE(valueLabel(100'000, true), QString("100 s"));
    QStringList decades;
    for (const Tick& tick : decadeTicks(1, 100'000, true)) decades << tick.label;
    QCOMPARE(decades, (QStringList{"1 ms", "10 ms", "0.1 s", "1 s", "10 s", "100 s"}));
}

void PlotsTimeSeriesTest::axis_tops_are_round() {
    QCOMPARE(roundTop(63), 80.0);
    QCOMPARE(roundTop(26), 32.0);
    QCOMPARE(roundTop(8200), 10'000.0);
    QCOMPARE(roundTop(160), 160.0);
    QCOMPARE(roundTop(0), 4.0);
    QCOMPARE(roundTop(std::nan("")), 4.0);
}

void PlotsTimeSeriesTest::clock_ticks_stand_apart_and_end_in_now() {
    const double now = 1'795'176'300'000;
    for (const double span : {60e3, 300e3, 900e3, 3600e3, 86'400e3}) {
        const QList<Tick> ticks = timeTicks(now - span, now, 60, 150, 42, "now");
        QVERIFY(ticks.size() >= 2);
        QCOMPARE(ticks.last().label, QString("now"));
        for (int i = 1; i < ticks.size(); ++i) QVERIFY((ticks[i].at - ticks[i - 1].at) / span * 150 >= (ticks[i - 1].label.size() > 5 ? 46 : 35));  // "16:23:00" beside "now"
    }
    QVERIFY(timeTicks(5, 5, 0, 150, 42, "now").isEmpty());
}

void PlotsTimeSeriesTest::one_slow_payment_leaves_the_others_readable() {
    QVector<double> times, values;
    for (int i = 0; i < 60; ++i) times << i * 1000.0, values << 20 + i % 7;
    QCOMPARE(usualMost(values), 26.0);
    values[30] = 8200;
    QCOMPARE(usualMost(values), 26.0);
    QVector<double> two = values;
    for (int i = 0; i < 30; ++i) two[i] = 8000;
    QCOMPARE(usualMost(two), 8200.0);  // half of them are no exception
    QCOMPARE(usualMost({1, 1, 900}), 900.0);
    TimeSeriesPlot plot(QStringLiteral("Latency"));
    plot.setDurations(true);
    const int line = plot.addSeries({QStringLiteral("p99"), SeriesInk::Text, false, false});
    plot.setWindow(0, 60'000);
    plot.setData(line, times, values);
    QVERIFY2(plot.asText().contains(QStringLiteral("↑ 8.2 s")), qPrintable(plot.asText()));
    values[30] = 25;
    plot.setData(line, times, values);
    QVERIFY2(!plot.asText().contains(QStringLiteral("↑")), qPrintable(plot.asText()));
}

void PlotsTimeSeriesTest::a_burst_of_data_is_one_replot() {
    TimeSeriesPlot plot("Throughput");
    const int commit = plot.addSeries({"commit", SeriesInk::Committed, true, false});
    plot.resize(240, 268);
    plot.show();
    QVERIFY(QTest::qWaitForWindowExposed(&plot));
    QTRY_VERIFY(plot.replotCount() > 0);
    indoubt::tests::drainEvents();
    const int before = plot.replotCount();
    for (int i = 0; i < 100; ++i) plot.setData(commit, {0, 1000, 2000}, {1.0 * i, 2, 3});
    QTRY_VERIFY(plot.replotCount() > before);
    indoubt::tests::drainEvents();
    QVERIFY2(plot.replotCount() <= before + 2, qPrintable(QString::number(plot.replotCount() - before)));
}

void PlotsTimeSeriesTest::table_tells_what_the_lines_show() {
    TimeSeriesPlot plot("Latency");
    const int p50 = plot.addSeries({"p50", SeriesInk::Text, false, false}), p99 = plot.addSeries({"p99", SeriesInk::Muted, false, true});
    plot.setWindow(0, 3000);
    plot.setData(p50, {1000, 2000, 5000}, {6.2, std::nan(""), 9});
    plot.setData(p99, {1000, 2000}, {12, 13});
    plot.setBigNumber("6.2", "ms p50");
    const QList<TableRow> table = plot.asTable();
    QCOMPARE(table.size(), 2);
    QCOMPARE(table[0].time, QString("00:00:01"));
    QCOMPARE(table[0].values, (QList<QString>{"6.20", "12.00"}));
    QCOMPARE(table[1].values, (QList<QString>{"", "13.00"}));
    QVERIFY(plot.asText().contains("6.2 ms p50"));
    const QAccessibleInterface* accessible = QAccessible::queryAccessibleInterface(&plot);
    QCOMPARE(accessible->role(), QAccessible::Chart);
    QCOMPARE(accessible->text(QAccessible::Description), plot.asText());
    QTimer::singleShot(0, &plot, [] {
        QWidget* menu = QApplication::activePopupWidget();
        menu->actions().constLast()->trigger();  // "Show as table"
        menu->close();
    });
    QContextMenuEvent click(QContextMenuEvent::Keyboard, {}, {});
    QApplication::sendEvent(&plot, &click);
    const auto* window = plot.findChild<QWidget*>("plotTable");
    QVERIFY(window && window->isWindow() && !window->inherits("QDialog"));
    QCOMPARE(window->findChild<QTableView*>()->model()->index(0, 2).data().toString(), QString("12.00"));
}

void PlotsTimeSeriesTest::before_it_has_a_window_it_names_no_time() {
    const auto inked = [](bool placed) {
        TimeSeriesPlot plot("Throughput");
        plot.addSeries({"commit", SeriesInk::Committed, true, false});
        if (placed) plot.setWindow(0, 100'000);
        plot.resize(300, 268);
        plot.show();
        if (!QTest::qWaitForWindowExposed(&plot) || !QTest::qWaitFor([&] { return plot.replotCount() > 0; }, indoubt::tests::wait_limit_ms)) return -1;
        const QImage image = gallery::shot(plot, 1);
        int dark = 0;
        for (int x = 0; x < 300; ++x)
            for (int y = 252; y < 268; ++y) dark += image.pixelColor(x, y) != image.pixelColor(0, 267) ? 1 : 0;
        return dark;
    };
    QVERIFY(inked(true) > 0);
    QCOMPARE(inked(false), 0);
}

void PlotsTimeSeriesTest::line_has_its_colour_and_the_gap_has_none() {
    TimeSeriesPlot plot("Throughput");
    const int commit = plot.addSeries({"commit", SeriesInk::Committed, true, false});
    plot.setWindow(0, 100'000);
    plot.setData(commit, {0, 50'000, 50'001, 100'000}, {40, 40, std::nan(""), std::nan("")});
    plot.resize(300, 268);
    plot.show();
    QVERIFY(QTest::qWaitForWindowExposed(&plot));
    QTRY_VERIFY(plot.replotCount() > 0);
    const QImage image = gallery::shot(plot, 1);
    const theme::Tokens& t = theme::Tokens::light();
    int left = 0, right = 0;
    for (int y = 60; y < 245; ++y) {
        left += QColor::fromRgb(image.pixel(60, y)).green() > QColor::fromRgb(image.pixel(60, y)).red() + 10 ? 1 : 0;
        right += QColor::fromRgb(image.pixel(230, y)).green() > QColor::fromRgb(image.pixel(230, y)).red() + 10 ? 1 : 0;
    }
    QVERIFY2(left > 60, qPrintable(QString::number(left)));  // line and fill below it
    QCOMPARE(right, 0);
    QCOMPARE(QColor::fromRgb(image.pixel(299, 5)), t.surface);
}

// One payment in a quiet minute: its latency is one value between gaps, and is seen.
void PlotsTimeSeriesTest::a_value_that_stands_alone_is_drawn() {
    const auto inked = [](const QVector<double>& values) {
        TimeSeriesPlot plot("Latency");
        const int p50 = plot.addSeries({"", SeriesInk::Text, false, false});
        plot.setWindow(0, 100'000);
        plot.setData(p50, {40'000, 50'000, 60'000}, values);
        plot.resize(300, 268);
        plot.show();
        if (!QTest::qWaitForWindowExposed(&plot) || !QTest::qWaitFor([&] { return plot.replotCount() > 0; }, indoubt::tests::wait_limit_ms)) return -1;
        const QImage image = gallery::shot(plot, 1);
        int dark = 0;
        for (int x = 60; x < 240; ++x)
            for (int y = 130; y < 180; ++y) dark += QColor::fromRgb(image.pixel(x, y)).lightness() < 90 ? 1 : 0;
        return dark;
    };
    const double none = std::nan("");
    QCOMPARE(inked({none, none, none}), 0);
    QVERIFY2(inked({none, 40, none}) > 5, qPrintable(QString::number(inked({none, 40, none}))));
}

// Seen before the event loop turns, as by whoever takes a picture.
void PlotsTimeSeriesTest::no_colour_of_the_other_theme_is_left() {
    TimeSeriesPlot plot("Oldest in doubt");
    const int oldest = plot.addSeries({"oldest", SeriesInk::InDoubt, true, false});
    plot.setWindow(0, 100'000);
    plot.setData(oldest, {0, 100'000}, {60, 60});
    plot.resize(300, 268);
    plot.show();
    QVERIFY(QTest::qWaitForWindowExposed(&plot));
    QTRY_VERIFY(plot.replotCount() > 0);
    theme::Theme::installed()->setChoice(theme::ThemeChoice::Dark);
    const QImage image = plot.grab().toImage();
    theme::Theme::installed()->setChoice(theme::ThemeChoice::Light);
    const theme::Tokens& t = theme::Tokens::darkTokens();
    QImage filled(1, 1, QImage::Format_RGB32);
    filled.fill(t.surface);
    QPainter(&filled).fillRect(0, 0, 1, 1, t.chartFill(t.inDoubt));
    QCOMPARE(image.pixelColor(120, 220).name(), filled.pixelColor(0, 0).name());
}

INDOUBT_TEST(PlotsTimeSeriesTest);
#include "plots_time_series_test.moc"
