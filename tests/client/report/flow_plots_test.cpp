// SPDX-License-Identifier: GPL-3.0-or-later
// The charts of a report: what they draw, and that their captions say the same in numbers.
#include "client/report/flow_plots.h"
#include "base/strings.h"

#include <QXmlStreamReader>

#include "client/report/report.h"
#include "support/test_main.h"
#include "view/summary/flow.h"

using namespace indoubt;

namespace {

constexpr std::int64_t at_s = 1'763'626'500, second = 1'000'000'000;  // 2025-11-20T08:15:00Z

void add_ended(summary::Tally& tally, std::int64_t after_s, std::int64_t took_us,
               view::PaymentState state = view::PaymentState::committed) {
    view::Transaction payment;
    payment.state = state;
    payment.decided_hlc = payment.ended_hlc = (at_s + after_s) * second + second / 2;
    payment.begun_hlc = payment.ended_hlc - took_us * 1000;
    tally.add(payment);
}

// Five commits of 2 ms in each second, a pause of 20 seconds, then one that took 20 s, and an abort.
summary::Tally paused_flow() {
    summary::Tally tally;
    for (std::int64_t i = 0; i < 60; ++i)
        for (int nth = 0; nth < 5 && (i < 10 || i >= 30); ++nth) add_ended(tally, i, i == 30 && nth == 0 ? 20'000'000 : 2000);
    add_ended(tally, 30, 2000, view::PaymentState::aborted);
    return tally;
}

std::vector<report::Plot> plots_of(const summary::Tally& tally, report::Span span, const std::vector<report::Trouble>& troubles) {
    summary::FlowCounter counter(span);
    counter.add(tally);
    return report::flow_plots(counter.flow(), troubles, nullptr, true);
}

QString words(const report::Plot& plot) { return QString::fromStdString(base::join({plot.caption.begin(), plot.caption.end()}, " ")); }

}  // namespace

class FlowPlotsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_pause_is_drawn() {
        const auto plots = plots_of(paused_flow(), {at_s * second, (at_s + 60) * second}, {{(at_s + 10) * second, (at_s + 30) * second}});
        QCOMPARE(plots.size(), std::size_t{2});
        const report::Plot& outcomes = plots[0];
        QCOMPARE(outcomes.series[0].values.size(), std::size_t{60});
        QCOMPARE(outcomes.series[0].values[9], 5.0);
        QCOMPARE(outcomes.series[0].values[10], 0.0);
        QCOMPARE(words(outcomes), QString("Paid: 200, failed: 1. The chart runs from 08:15:00 until 08:16:00. Each bar covers 1 s."));
        QCOMPARE(outcomes.troubles, (std::vector<std::pair<double, double>>{{10, 30}}));
        QCOMPARE(plots[1].series[0].values[10], -1.0);
        QVERIFY2(words(plots[1]).contains("Commit latency: median 2 ms") && words(plots[1]).contains("finished at 08:15:30 and took 20 s"),
                 qPrintable(words(plots[1])));
    }

    // The caption gives the same duration as the list of payments, independent of the bars.
    void the_longest_duration_is_exact() {
        auto flow = paused_flow();
        for (int i = 0; i < 500; ++i) add_ended(flow, 59, 2000);
        add_ended(flow, 59, 25'300'000);
        const auto plots = plots_of(flow, {(at_s - 3000) * second, (at_s + 60) * second}, {});
        QVERIFY2(words(plots[1]).contains("The slowest commit finished at 08:15:59 and took 25 s."), qPrintable(words(plots[1])));
    }

    void problems_outside_the_range_are_not_drawn() {
        const auto plots = plots_of(paused_flow(), {at_s * second, (at_s + 60) * second},
                                    {{(at_s - 100) * second, (at_s + 5) * second}, {(at_s + 50) * second, (at_s + 500) * second}});
        QCOMPARE(plots[0].troubles, (std::vector<std::pair<double, double>>{{0, 5}, {50, 60}}));
    }

    void an_hour_has_wider_bars_and_the_same_sum() {
        const auto plots = plots_of(paused_flow(), {(at_s - 3000) * second, (at_s + 60) * second}, {});
        QVERIFY2(words(plots.at(0)).startsWith("Paid: 200, failed: 1. ") && words(plots.at(0)).contains("Each bar covers 24 s"),
                 qPrintable(words(plots.at(0))));
    }

    void a_month_has_bars_that_do_not_run_together() {
        const auto plots = plots_of(paused_flow(), {(at_s - 30 * 86'400) * second, (at_s + 60) * second}, {});
        QVERIFY2(plots.at(0).series[0].values.size() <= 400, qPrintable(QString::number(plots.at(0).series[0].values.size())));
        QVERIFY2(words(plots.at(0)).startsWith("Paid: 200, failed: 1. "), qPrintable(words(plots.at(0))));
    }

    void percentiles_are_rounded_up_and_the_caption_says_so() {
        summary::Tally tally;
        for (std::int64_t i = 1; i <= 1000; ++i) add_ended(tally, 0, 123 * i);
        const auto plots = plots_of(tally, {at_s * second, (at_s + 1) * second}, {});
        QCOMPARE(plots.at(1).series[0].values, std::vector<double>{62});   // 61.5 ms
        QCOMPARE(plots.at(1).series[1].values, std::vector<double>{123});  // 121.77 ms, and no more than the maximum
        QVERIFY2(words(plots[1]).contains("Percentiles come from a histogram"), qPrintable(words(plots[1])));
        QVERIFY(plots_of({}, {at_s * second, (at_s + 60) * second}, {}).empty());
    }

    void the_label_of_the_last_tick_stays_inside_the_chart() {
        report::Plot plot = plots_of(paused_flow(), {at_s * second, (at_s + 60) * second}, {}).front();
        plot.ticks = {{static_cast<double>(plot.series.front().values.size()), "12:02:00"}};
        const QString svg = QString::fromStdString(report::svg(plot));
        const double middle = svg.section(">12:02:00<", 0, 0).section("<text x=\"", -1).section('"', 0, 0).toDouble();
        constexpr int half_label = 29;  // in DejaVu Sans, a wide font
        QVERIFY2(middle > 600 && middle + half_label <= report::plot_width, qPrintable(QString::number(middle)));
    }

    void a_page_holds_the_charts_and_loads_nothing() {
        report::Report report{"Incident", {}, {}, {}, {}};
        report.plots = plots_of(paused_flow(), {at_s * second, (at_s + 60) * second}, {{at_s * second, 0}});
        report.plots[0].series[0].name = "<script>x()</script>";
        for (const auto& plot : report.plots) {
            QXmlStreamReader picture(QString::fromStdString(report::svg(plot)));
            int shapes = 0;
            while (!picture.atEnd())
                if (picture.readNext() == QXmlStreamReader::StartElement) ++shapes;
            QVERIFY2(!picture.hasError() && shapes > 20, qPrintable(picture.errorString()));
            // The page uses a 12-pixel font and scales the chart down slightly.
            QVERIFY(report::svg(plot).find("font-size=\"13\"") != std::string::npos);
        }
        const QString page = QString::fromStdString(report::html(report));
        QVERIFY2(page.count("<svg") == 2 && !page.contains("<script") && !page.contains("href=") && !page.contains("src="),
                 qPrintable(page));
        QCOMPARE(QString::fromStdString(report::html(report, report::Pictures::named)).count("<img src=\"plot"), 2);
        const QString text = QString::fromStdString(report::plain_text(report));
        QVERIFY2(text.contains("Payments by outcome\n  Paid: 200, failed: 1."), qPrintable(text));
    }
};

INDOUBT_TEST(FlowPlotsTest);
#include "flow_plots_test.moc"
