// SPDX-License-Identifier: GPL-3.0-or-later
// The charts of a report: what they draw, and that their captions say the same in numbers.
#include "client/report/flow_plots.h"

#include <QXmlStreamReader>

#include "client/report/report.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

constexpr std::int64_t at_s = 1'763'626'500, second = 1'000'000'000;  // 2025-11-20T08:15:00Z

// So many commits of 2 ms in each second, a pause of 20 seconds, then one that took 20 s, and an abort.
std::vector<view::FlowBucket> paused_flow() {
    std::vector<view::FlowBucket> flow;
    for (std::int64_t i = 0; i < 60; ++i) {
        if (i >= 10 && i < 30) continue;
        view::FlowBucket one;
        one.second = at_s + i;
        one.committed = 5;
        one.latency = {5, {2000, 2000, 2000}};
        if (i == 30) one.latency.us.back() = 20'000'000, one.aborted = 1;
        flow.push_back(one);
    }
    return flow;
}

QString words(const report::Plot& plot) { return QString::fromStdString(report::joined({plot.caption.begin(), plot.caption.end()}, " ")); }

}  // namespace

class FlowPlotsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_pause_is_drawn() {
        const auto plots = report::flow_plots(paused_flow(), {at_s * second, (at_s + 60) * second}, 0,
                                              {{(at_s + 10) * second, (at_s + 30) * second}}, nullptr);
        QCOMPARE(plots.size(), std::size_t{2});
        const report::Plot& outcomes = plots[0];
        QCOMPARE(outcomes.series[0].values.size(), std::size_t{60});
        QCOMPARE(outcomes.series[0].values[9], 5.0);
        QCOMPARE(outcomes.series[0].values[10], 0.0);
        QCOMPARE(words(outcomes), QString("Committed: 200, aborted: 1, from 08:15:00 until 08:16:00. Each bar stands for 1 s."));
        QCOMPARE(outcomes.troubles, (std::vector<std::pair<double, double>>{{10, 30}}));
        QCOMPARE(plots[1].series[0].values[10], -1.0);
        QVERIFY2(words(plots[1]).contains("Half of the commits took at most 2 ms") &&
                     words(plots[1]).contains("at 08:15:30 took longest: up to 20 s"),
                 qPrintable(words(plots[1])));
    }

    // Its caption says the same length as the list of payments, whatever the bars are.
    void what_took_longest_is_said_exactly() {
        auto flow = paused_flow();
        for (int i = 0; i < 500; ++i) flow.back().latency.us.push_back(2000);
        flow.back().latency.us[3] = 25'300'000;
        const auto plots = report::flow_plots(flow, {(at_s - 3000) * second, (at_s + 60) * second}, 0, {}, nullptr);
        QVERIFY2(words(plots[1]).contains("Those that ended everywhere at 08:15:59 took longest: up to 25 s."),
                 qPrintable(words(plots[1])));
    }

    void what_was_wrong_before_and_after_is_not_drawn() {
        const auto plots =
            report::flow_plots(paused_flow(), {at_s * second, (at_s + 60) * second}, 0,
                               {{(at_s - 100) * second, (at_s + 5) * second}, {(at_s + 50) * second, (at_s + 500) * second}}, nullptr);
        QCOMPARE(plots[0].troubles, (std::vector<std::pair<double, double>>{{0, 5}, {50, 60}}));
    }

    void an_hour_has_wider_bars_and_the_same_sum() {
        const auto plots = report::flow_plots(paused_flow(), {(at_s - 3000) * second, (at_s + 60) * second}, 0, {}, nullptr);
        QVERIFY2(words(plots.at(0)).startsWith("Committed: 200, aborted: 1, ") && words(plots.at(0)).contains("Each bar stands for 24 s"),
                 qPrintable(words(plots.at(0))));
    }

    void a_month_has_bars_that_do_not_run_together() {
        const auto plots = report::flow_plots(paused_flow(), {(at_s - 30 * 86'400) * second, (at_s + 60) * second}, 0, {}, nullptr);
        QVERIFY2(plots.at(0).series[0].values.size() <= 400, qPrintable(QString::number(plots.at(0).series[0].values.size())));
        QVERIFY2(words(plots.at(0)).startsWith("Committed: 200, aborted: 1, "), qPrintable(words(plots.at(0))));
    }

    // A line at 0 would say that nothing was paid.
    void what_is_not_known_is_not_drawn() {
        const auto plots = report::flow_plots(paused_flow(), {at_s * second, (at_s + 60) * second}, at_s + 30, {}, nullptr);
        QCOMPARE(plots.at(0).series[0].values.size(), std::size_t{30});
        QVERIFY2(words(plots.at(0)).startsWith("Committed: 150, aborted: 1, from 08:15:30 "), qPrintable(words(plots.at(0))));
        QVERIFY(report::flow_plots({}, {at_s * second, (at_s + 60) * second}, 0, {}, nullptr).empty());
    }

    void a_page_holds_the_charts_and_loads_nothing() {
        report::Report report{"Incident", {}, {}, {}, {}};
        report.plots = report::flow_plots(paused_flow(), {at_s * second, (at_s + 60) * second}, 0, {{at_s * second, 0}}, nullptr);
        report.plots[0].series[0].name = "<script>x()</script>";
        for (const auto& plot : report.plots) {
            QXmlStreamReader picture(QString::fromStdString(report::svg(plot)));
            int shapes = 0;
            while (!picture.atEnd())
                if (picture.readNext() == QXmlStreamReader::StartElement) ++shapes;
            QVERIFY2(!picture.hasError() && shapes > 20, qPrintable(picture.errorString()));
            // The page has letters of 12 pixels, and prints the picture a little smaller than it is.
            QVERIFY(report::svg(plot).find("font-size=\"13\"") != std::string::npos);
        }
        const QString page = QString::fromStdString(report::html(report));
        QVERIFY2(page.count("<svg") == 2 && !page.contains("<script") && !page.contains("href=") && !page.contains("src="),
                 qPrintable(page));
        QCOMPARE(QString::fromStdString(report::html(report, report::Pictures::named)).count("<img src=\"plot"), 2);
        const QString text = QString::fromStdString(report::plain_text(report));
        QVERIFY2(text.contains("Payments by outcome\n  Committed: 200, aborted: 1,"), qPrintable(text));
    }
};

INDOUBT_TEST(FlowPlotsTest);
#include "flow_plots_test.moc"
