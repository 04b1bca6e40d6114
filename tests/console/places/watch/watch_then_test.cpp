// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Watch shows a past time with traffic as it did then, even after the cluster and the console have restarted and hold other payments.
// Anything that is in no log is shown as unknown.
#include <QLabel>
#include <QSettings>

#include "places/watch/cluster_map.h"
#include "places/watch/watch_place.h"
#include "shell/startup/parts.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/plots/time_series_plot.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"

using namespace indoubt;
using namespace indoubt::console;

namespace {

constexpr int underWayMost = 100;  // payments in flight
constexpr int paidThen = 2400;     // more than one loaded range of history holds

// A console that is connected to the cluster for the lifetime of this object.
struct WatchOfThen {
    explicit WatchOfThen(tests::LiveCluster& cluster) {
        const std::shared_ptr<client::OperatorClient> client(std::shared_ptr<void>(), &cluster.client());
        parts.executor.setClient(client);
        parts.feed.attach(client);
        place.resize(1440, 860);
        place.show();
    }
    ~WatchOfThen() {
        parts.feed.detach();
        parts.executor.setClient(nullptr);
    }
    QString count() const { return place.findChild<widgets::TextLabel*>(QStringLiteral("paymentsCount"))->text(); }
    const plots::TimeSeriesPlot* throughput() const {
        const auto charts = place.findChildren<plots::TimeSeriesPlot*>();
        return *std::ranges::find_if(charts, [](const auto* chart) { return chart->asText().startsWith(QStringLiteral("Throughput")); });
    }
    QString commits() const { return throughput()->asText(); }
    // Commits in the minute that the chart shows.
    int committed() const {
        double sum = 0;
        for (const auto& row : throughput()->asTable()) sum += row.values.front().toDouble();
        return qRound(sum);
    }
    QString map() const { return place.findChild<watch::ClusterMap*>()->asText(); }
    shell::Parts parts;
    watch::WatchPlace place{parts.context, nullptr};
};

// Pays a few at a time, like real traffic, so that most have finished when later ones begin.
bool payMany(client::OperatorClient& client, int first, int count) {
    std::atomic<int> paid = 0;
    const auto session = client.submit_session();
    for (int sent = 0; sent < count;) {
        for (const int until = std::min(count, sent + underWayMost); sent < until; ++sent)
            session->submit(tests::story_payment("INV-" + std::to_string(first + sent), 20, 1), client::Wait::applied,
                            [&](const auto& reply) {
                                if (reply && reply->applied) ++paid;
                            });
        if (!QTest::qWaitFor([&] { return paid == sent; }, 60'000)) return false;
    }
    return true;
}

}  // namespace

class WatchThenTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light)->setReducedMotion(true); }

    void a_moment_with_traffic_is_shown_as_it_was_shown_then() {
        QSettings().setValue("watch/charts", true);
        tests::LiveCluster cluster;
        auto options = cluster.options();
        options.retold_events_max = 1000;  // as after a start of large logs
        QVERIFY(cluster.start(options).ok());
        const QString all = QStringLiteral("2,400");
        std::int64_t at = 0;
        int committed = 0;
        {
            WatchOfThen live(cluster);
            QVERIFY(payMany(cluster.client(), 1, paidThen));
            // The count can be ahead of the events, and a chart omits the current second.
            const std::int64_t complete = (QDateTime::currentMSecsSinceEpoch() + 1100) * 1'000'000;
            QTRY_COMPARE_WITH_TIMEOUT(live.count(), all, 15'000);
            QTRY_VERIFY(live.parts.feed.liveHlc() > complete);
            at = live.parts.feed.liveHlc();
            QTest::qWait(10);
            live.parts.feed.scrubToTime(at);
            QTRY_COMPARE(live.parts.feed.nowHlc(), at);
            QVERIFY(!live.parts.feed.isFar());
            QTest::qWait(1100);  // charts are drawn once a second
            QTRY_VERIFY_WITH_TIMEOUT(live.committed() > 0, 15'000);
            committed = live.committed();
            QCOMPARE(live.count(), all);
            QVERIFY2(live.map().contains(QStringLiteral("fsync ")), qPrintable(live.map()));
        }
        cluster.stop();
        QVERIFY(cluster.start(options).ok());

        WatchOfThen anew(cluster);
        QTRY_VERIFY_WITH_TIMEOUT(anew.parts.feed.span().first_hlc != 0 && !anew.parts.feed.reading(), 15'000);
        // The console now holds only some of them, and says so until it knows the total.
        QVERIFY(anew.parts.feed.view().size() < paidThen);
        QVERIFY2(anew.count() == all || anew.count() == QStringLiteral("counting…") || anew.count().endsWith(u'+'),
                 qPrintable(anew.count()));
        QTRY_COMPARE_WITH_TIMEOUT(anew.count(), all, 30'000);
        QTRY_VERIFY2(!anew.commits().contains(QStringLiteral("not loaded")), qPrintable(anew.commits()));  // nor are its charts empty
        QVERIFY(payMany(cluster.client(), paidThen + 1, 1));
        QTRY_COMPARE(anew.count(), QStringLiteral("2,401"));

        anew.parts.feed.scrubToTime(at);
        QTRY_VERIFY_WITH_TIMEOUT(anew.parts.feed.isFar() && anew.parts.feed.nowHlc() == at, 15'000);
        QVERIFY(!anew.parts.feed.stretch().first && anew.parts.feed.view().size() < paidThen);
        QTRY_COMPARE(anew.count(), all);
        // A log has the time when a decision was written, not when it was synced. At the chart's edge, some may fall in another second.
        QTRY_VERIFY2_WITH_TIMEOUT(std::abs(anew.committed() - committed) <= underWayMost, qPrintable(anew.commits()), 5000);
        QTRY_VERIFY2(anew.map().contains(QStringLiteral("fsync ?")), qPrintable(anew.map()));
        QVERIFY2(!anew.map().contains(QStringLiteral("no fsync")), qPrintable(anew.map()));
    }
};

INDOUBT_TEST(WatchThenTest);
#include "watch_then_test.moc"
