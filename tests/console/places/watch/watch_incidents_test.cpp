// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=200
// An incident in the real window: the fault from the map, the slow node, the impact, the page, and the chart after a restart.
#include <QStackedLayout>

#include "client/fake_cluster.h"
#include "console/places/timeline/timeline_scenes.h"
#include "console/support/barriers.h"
#include "console/support/desktop.h"
#include "places/watch/cluster_map.h"
#include "places/watch/incident_reader.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/plots/time_series_plot.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/environment_band.h"

using namespace indoubt;

namespace {

// Has one incident more than the list shows an impact for.
struct ManyIncidents : tests::FakeCluster {
    static constexpr std::int64_t oldest_hlc = 1'700'000'000'000'000'000, minute_ns = 60'000'000'000;

    base::Result<summary::RangeSummary> summarise(const summary::Request& request, const std::stop_token&) override {
        summary::RangeSummary range;
        for (int i = 0; request.incidents && i <= console::watch::IncidentReader::impacts_max; ++i)
            range.incidents.push_back({oldest_hlc + (i * minute_ns), oldest_hlc + (i * minute_ns) + 1});
        return range;
    }
    std::unique_ptr<client::Subscription> watch(client::EventSink& sink, std::uint64_t) override {
        sink.whole(true);
        return nullptr;
    }
};

}  // namespace

class WatchIncidentsTest : public QObject {
    Q_OBJECT

    static constexpr int patience_ms = tests::wait_limit_ms;
    static QString impact(tests::ConsoleUnderTest& console, const QString& name) {
        const auto* row = console.find<QAbstractButton>(name);
        return row ? row->accessibleName() : QString();
    }
    // Committed, aborted and rejected payments in the minute that the chart shows.
    static QList<int> charted(tests::ConsoleUnderTest& console) {
        QList<int> sums{0, 0, 0};
        const auto* charts = console.find<QWidget>("flowPane")->findChild<QStackedLayout*>();
        for (const auto& row : qobject_cast<console::plots::TimeSeriesPlot*>(charts->currentWidget())->asTable())
            for (int i = 0; i < sums.size(); ++i) sums[i] += qRound(row.values.value(i).toDouble());
        return sums;
    }

  private slots:
    void init() {
        QSettings().clear();
        QSettings().setValue("story/done", true);
        QSettings().setValue("watch/charts", true);
    }

    void a_slow_disk_is_named_in_every_view() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.go(1);
        QVERIFY(console.chooseOnMap("nodeMenu.B", "slow disk 500ms at B"));
        // On a busy machine, a payment before the fault would make slow payments look usual.
        QTRY_VERIFY_WITH_TIMEOUT(!console.feed().newest().faults().empty(), patience_ms);
        const auto* band = console.window().findChild<console::widgets::EnvironmentBand*>();
        console.go(5);  // The band shows problems outside Watch.
        int number = 0;
        const auto payAndLook = [&] {
            auto payment = tests::story_payment("SLOW-" + std::to_string(++number), 100);
            return console.client().submit(payment, std::nullopt, client::Wait::applied).ok() &&
                   band->accessibleDescription().startsWith("B ");
        };
        QVERIFY2(QTest::qWaitFor(payAndLook, patience_ms), qPrintable(band->accessibleDescription()));
        console.go(1);
        const auto* map = console.find<console::watch::ClusterMap>("clusterMap");
        QTRY_VERIFY2(map->asText().contains(QRegularExpression("B [^;]*: vote [2-9]\\d\\d ms, fsync 5\\d\\d ms")),
                     qPrintable(map->asText()));
        console.shoot("watch-slow-disk");
        console.go(5);
        QVERIFY(band->accessibleDescription().startsWith("B "));
        QVERIFY(console.chooseOnMap("nodeMenu.B", "slow disk 500ms at B"));
        QTRY_VERIFY(console.feed().newest().faults().empty() || !console.feed().newest().faults().front().active);
    }

    void an_old_incident_gets_its_impact_when_it_is_chosen() {
        using console::watch::IncidentReader;
        const auto cluster = std::make_shared<ManyIncidents>();
        tests::Surroundings all;
        all.executor->setClient(cluster);
        all.feed->attach(cluster);
        QTRY_VERIFY(all.feed->connected());
        IncidentReader reader(all.context(), IncidentReader::Figures::OfAll, nullptr);
        reader.read();
        QTRY_VERIFY(reader.reading());
        QVERIFY(!reader.reading().value().others.contains(ManyIncidents::oldest_hlc));
        reader.choose(ManyIncidents::oldest_hlc);
        QTRY_VERIFY(reader.reading().value().others.contains(ManyIncidents::oldest_hlc));
    }

    void a_commit_with_a_slow_sync_is_charted_once() {
        constexpr std::int64_t until_written_ns = 100'000'000, until_history_is_read_ns = 4'000'000'000;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("slow disk 1200ms at T", "test").ok());
        QVERIFY(console.client().submit(tests::story_payment("SLOW"), std::nullopt, client::Wait::none).ok());
        const std::int64_t submitted = std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
        QTRY_VERIFY(console.feed().liveHlc() > submitted + until_written_ns);
        QVERIFY(console.context().commands->run("watch.timeline"));  // The history now ends between the commit's write and its sync.
        const std::int64_t opened = console.feed().liveHlc();
        QTRY_VERIFY(console.feed().liveHlc() > opened + until_history_is_read_ns);
        QVERIFY(tests::passSeconds(console.context(), 2));
        QTRY_VERIFY(charted(console) != (QList<int>{0, 0, 0}));
        QCOMPARE(charted(console), (QList<int>{1, 0, 0}));  // Waiting for this would pass once a second copy has left the chart.
    }

    void a_sandbox_that_was_stopped_has_no_incident() {
        const tests::EmptyHome home;
        for (int run = 0; run < 2; ++run) {
            tests::ConsoleUnderTest console(QStringList{"--data", home.file("data")});
            QVERIFY(console.untilLive());
            QVERIFY(console.context().commands->run("watch.incidents"));
            QTRY_VERIFY(console.find<QWidget>("incidentsTable") ||
                        console.find<QWidget>("incidents.empty")->accessibleName() == "No incidents.");
            QVERIFY2(!console.find<QWidget>("incidentsTable"), qPrintable(console.rows("incidentsTable").join(u'\n')));
        }
    }

    void the_impact_and_the_chart_survive_a_restart() {
        const tests::EmptyHome home;
        const QStringList options{"--data", home.file("data")};
        for (const bool restarted : {false, true}) {
            tests::ConsoleUnderTest console(options);
            QVERIFY(console.untilLive());
            console.window().resize(1280, 720);
            console.go(1);
            if (!restarted) {
                QVERIFY(console.client().submit(tests::story_payment("PAID"), std::nullopt, client::Wait::applied).ok());
                QVERIFY(console.client().add_fault("crash before force COMMIT at T", "test").ok());
                (void)console.client().submit(tests::story_payment("STUCK"), std::nullopt, client::Wait::decided);
                QTRY_VERIFY(console.feed().newest().is_away(base::NodeId::of("T")));
                for (const char* reference : {"R1", "R2", "R3"})
                    QVERIFY(!console.client().submit(tests::story_payment(reference), std::nullopt, client::Wait::decided).ok());
                const auto* card = console.find<QWidget>("causesList");
                const auto impactOfCard = [card] {
                    return card->findChild<console::widgets::CauseCard*>() ? card->findChild<console::widgets::CauseCard*>()->toolTip()
                                                                           : QString();
                };
                QTRY_VERIFY2(impactOfCard().contains("requests failed in the last minute\n1 payment, 120.00 EUR on hold"),
                             qPrintable(impactOfCard()));
                const auto waited = [&] {  // A report lists only the payments that have waited for long.
                    const view::View& view = console.feed().newest();
                    return view.find(*view.open_transactions().begin())->long_in_doubt(console.feed().liveHlc());
                };
                QTRY_VERIFY(waited());
                const auto* list = console.find<console::widgets::DataTable>("paymentsTable");
                QVERIFY2(list->viewport()->height() >= 10 * list->rowHeight(0), qPrintable(QString::number(list->viewport()->height())));
                QVERIFY(console.find<QWidget>("flowPane")->width() > 500);
                QVERIFY(!list->isColumnHidden(list->columnOf("started")));
                console.shoot("overview-charts");
                QVERIFY(console.client().node(base::NodeId::of("T"), client::NodeAction::restart, "Mara").ok());
            }
            QTRY_COMPARE_WITH_TIMEOUT(charted(console), (QList<int>{1, 1, 3}), patience_ms);
            QVERIFY(console.context().commands->run("watch.incidents"));
            QTRY_COMPARE_WITH_TIMEOUT(impact(console, "incident.impact.aborted"), "1 failed: 120.00 EUR", patience_ms);
            QCOMPARE(impact(console, "incident.impact.rejected"), "3 rejected: 360.00 EUR");
            QVERIFY2(console.text("incident.causes").contains("Coordinator T is down"), qPrintable(console.text("incident.causes")));
            QTRY_VERIFY(console.row("incidentPayments", "STUCK").contains("failed"));  // It is stuck until the banks have ended it.
            QTRY_VERIFY_WITH_TIMEOUT(console.row("incidentActions", "restart node T").contains("Mara"), patience_ms);
            QVERIFY(!console.find<QWidget>("incident.impact.delayed"));  // A zero takes no row.
            QVERIFY(console.rows("incidentsTable").first().startsWith("T down"));
            QVERIFY(tests::cutTexts(console.window()).isEmpty());
            if (!restarted) console.shoot("incident");
            QVERIFY(console.press("incident.report") && tests::appears(console, "reportPage"));
        }
    }
};

INDOUBT_TEST(WatchIncidentsTest);
#include "watch_incidents_test.moc"
