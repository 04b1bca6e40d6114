// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// The daily report on Watch over a live cluster.
#include <QFile>
#include <QMenu>
#include <QTemporaryDir>

#include "client/api/risk_calls.h"
#include "client/report/day.h"
#include "console/support/story_support.h"
#include "places/watch/day_page.h"
#include "places/watch/payments_model.h"
#include "places/watch/payments_pane.h"
#include "support/live_cluster.h"
#include "support/midday_zone.h"
#include "support/test_main.h"
#include "ui/widgets/bar_chart.h"

using namespace indoubt;

class WatchDayTest : public QObject {
    Q_OBJECT
    using Chart = console::widgets::BarChart;

    static Chart* openChart(tests::ConsoleUnderTest& console, const char* name) {
        console.context().navigator->run(QStringLiteral("report.day"));
        Chart* chart = nullptr;
        return QTest::qWaitFor([&] { return (chart = console.find<Chart>(QLatin1String(name))) != nullptr; }, tests::wait_limit_ms)
                   ? chart
                   : nullptr;
    }
    static bool lists(tests::ConsoleUnderTest& console, const char* term, std::uint64_t payments) {
        const auto* pane = console.window().findChild<console::watch::PaymentsPane*>();
        return QTest::qWaitFor(
            [&] { return pane->isVisible() && pane->filter().contains(QLatin1String(term)) && pane->model()->total() == payments; },
            tests::wait_limit_ms);
    }

  private slots:
    void bars_lead_to_their_payments_and_the_report_is_saved() {
        const tests::MiddayZone zone;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        for (int i = 0; i < 5; ++i) {
            const auto payment = tests::story_payment("DAY-" + std::to_string(i), i < 2 ? 900'000'000'000 : 1000);
            QVERIFY(console.client().submit(payment, std::nullopt, client::Wait::applied).ok());
        }
        QTRY_COMPARE_WITH_TIMEOUT(console.client().list("is:finished", 10)->transactions.size(), std::size_t{5}, 30000);

        console.window().resize(1280, 720);
        Chart* failures = openChart(console, "day.failures");
        QVERIFY(failures);
        QCOMPARE(failures->bars().at(0).text, QStringLiteral("2"));
        QCOMPARE(console.text("dayHeadline"), "Payments: 5, of which 3 paid (30.00 EUR).");
        QCOMPARE(console.find<Chart>("day.value")->bars().at(0).text, "30.00 EUR");
        console.shoot("reports-day");
        QTest::mouseClick(failures, Qt::LeftButton, {}, failures->cell(0).center());
        QVERIFY(lists(console, "refusal:", 2));

        Chart* banks = openChart(console, "day.payer_banks");
        QVERIFY(banks);
        QVERIFY(console.choose(QStringLiteral("dayMeasure"), QStringLiteral("EUR")));
        QCOMPARE(banks->bars().at(0).text, QStringLiteral("30.00 EUR"));
        QTest::keyClick(banks, Qt::Key_Return);
        QVERIFY(lists(console, "payer-node:A currency:EUR", 3));

        const Chart* outcomes = openChart(console, "day.outcomes");
        QVERIFY(outcomes);
        const QTemporaryDir directory;
        for (const auto& [name, expected] :
             {std::pair{"day.pdf", "%PDF"}, {"day.html", "<svg"}, {"day.csv", "types,transfer,EUR,3,30.00,"}}) {
            QFile file(directory.filePath(QLatin1String(name)));
            console.find<console::watch::DayPage>(QStringLiteral("dayPage"))->saveAs(file.fileName());
            QVERIFY(file.open(QIODevice::ReadOnly));
            QVERIFY2(file.readAll().contains(expected), name);
        }

        QVERIFY(console.press(QStringLiteral("dayPrevious")));
        QTRY_VERIFY_WITH_TIMEOUT(outcomes->isVisible(), 30000);
        QCOMPARE(outcomes->bars().at(0).text, QStringLiteral("0"));
        QVERIFY(!outcomes->bars().at(0).opens);
    }

    void a_risk_bar_lists_payments_that_never_started() {
        const tests::MiddayZone zone;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client()
                    .risk()
                    .load("rule large 60 amount>=10\nrule huge 60 amount>=20\n", {"chen", "test"}, std::nullopt, false)
                    .ok());
        for (const auto& [reference, minor] : {std::pair{"REJECTED", 2000}, {"HELD", 1000}})
            QVERIFY(console.client().submit(tests::story_payment(reference, minor), std::nullopt, client::Wait::none).ok());
        const auto reported = [&] {
            const auto day =
                report::read_day(console.client(), "today", {QDateTime::currentMSecsSinceEpoch() * 1'000'000, view::local_zone});
            return day && day->section("risk").rows.size() == 2;
        };
        QTRY_VERIFY_WITH_TIMEOUT(reported(), 30000);
        Chart* risk = openChart(console, "day.risk");
        QVERIFY(risk);
        QCOMPARE(risk->bars().size(), 2);
        QTest::keyClick(risk, Qt::Key_Return);
        QTRY_COMPARE_WITH_TIMEOUT(console.rows("assessedTable").size(), 1, 30000);
        const QString row = console.rows("assessedTable").first();
        QVERIFY2(row.contains("REJECTED") && row.contains("large +60, huge +60"), qPrintable(row));
        tests::keepPicture(console.find<QWidget>("assessedWindow")->grab().toImage(), "assessed");
        emit console.find<QWidget>("assessedTable")->customContextMenuRequested({1, 1});
        auto* menu = console.find<QMenu>("customersMenu");
        QVERIFY(menu);
        menu->actions().constLast()->trigger();
        QTRY_VERIFY(console.text("customerName").startsWith("Velo Atelier") && !console.find<QWidget>("assessedWindow"));
    }
};

INDOUBT_TEST(WatchDayTest);
#include "watch_day_test.moc"
