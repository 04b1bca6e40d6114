// SPDX-License-Identifier: GPL-3.0-or-later
// After a start, the cluster first replays its history. Until that finishes, no view claims that all is well.
#include <QLabel>
#include <QMenu>
#include <QRegularExpression>
#include <QSettings>

#include "client/fake_cluster.h"
#include "console/places/desk/desk_cases.h"
#include "console/support/barriers.h"
#include "console/support/pictures.h"
#include "places/desk/advice_pane.h"
#include "places/desk/desk_place.h"
#include "places/watch/causes_pane.h"
#include "places/watch/cluster_map.h"
#include "places/watch/watch_place.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/plots/time_series_plot.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/cards.h"
#include "view/script.h"

using namespace indoubt;

namespace {

// Sends the events that the test supplies.
class TellingCluster : public tests::FakeCluster {
  public:
    std::atomic<client::EventSink*> sink = nullptr;
    std::unique_ptr<client::Subscription> watch(client::EventSink& to, std::uint64_t) override {
        to.whole(false);
        to.connection({});
        sink = &to;
        return nullptr;
    }
};

// The first text that makes a claim about the current state.
QString claim(const QWidget& place) {
    for (const auto* bar : place.findChildren<console::widgets::AlertBar*>())
        if (bar->text().contains(QStringLiteral("No alert"))) return bar->text();
    for (const auto* label : place.findChildren<QLabel*>())
        for (const char* words : {"Nothing is", "Nothing was", "No payment", "No stuck", "No fault", "No active fault"})
            if (label->isVisibleTo(&place) && label->text().startsWith(QLatin1String(words)) &&
                label->text() != QLatin1String("No payment is selected."))
                return label->text();
    for (const auto* row : place.findChildren<console::widgets::CountRow*>())
        if (row->isVisibleTo(&place) && row->accessibleName().endsWith(QStringLiteral(": 0"))) return row->accessibleName();
    static const QRegularExpression none(QStringLiteral("(^|: |, )(0|none)( |$)"));
    for (const auto* plot : place.findChildren<console::plots::TimeSeriesPlot*>())
        if (plot->asText().contains(none)) return plot->asText();
    for (const auto* map : place.findChildren<console::watch::ClusterMap*>())
        if (map->asText().contains(none)) return map->asText();
    for (const auto* label : place.findChildren<QLabel*>())
        if (label->isVisibleTo(&place) && label->text() == QLatin1String("0")) return QStringLiteral("a count of 0");
    return {};
}

}  // namespace

class FeedReadingTest : public QObject {
    Q_OBJECT
  private slots:
    void init() { QSettings().clear(); }

    void nothing_is_claimed_before_everything_is_read() {
        const auto story = tests::decidedNotTold();
        const auto half = story->takeEvents();
        story->restart("T");
        story->passMs(3000);
        const auto rest = story->takeEvents();
        const auto cluster = std::make_shared<TellingCluster>();
        console::shell::Parts parts;
        console::watch::WatchPlace watch(parts.context);
        console::desk::DeskPlace desk(parts.context);
        parts.feed.attach(cluster);
        watch.resize(1368, 828);
        desk.resize(1368, 828);
        watch.show();
        desk.show();
        QTRY_VERIFY(cluster->sink != nullptr);
        const auto look = [&] {
            watch.activate();
            desk.activate();
        };
        look();
        QTRY_COMPARE(claim(watch), QString());
        QTRY_COMPARE(claim(desk), QString());
        QVERIFY(watch.findChild<console::widgets::AlertBar*>()->text().contains(QStringLiteral("Loading events")));

        (*cluster->sink).events(std::vector(half));
        parts.context.selection->selectPayment(story->xid());
        QTest::qWait(600);  // a pause is not the end
        look();
        QVERIFY(parts.feed.reading());
        QCOMPARE(claim(watch), QString());
        QCOMPARE(claim(desk), QString());
        QCOMPARE(watch.findChild<console::widgets::AlertBar*>()->glyph(), console::theme::Glyph::Undetermined);
        QCOMPARE(watch.findChild<console::watch::CausesPane*>()->causes(), 0);  // a partial history would look like an incident
        const auto advises = [&] {
            const auto labels = desk.findChild<QWidget*>(QStringLiteral("paymentPage"))->findChildren<QLabel*>();
            return std::none_of(labels.begin(), labels.end(), [&](const QLabel* label) {
                return label->isVisible() && label->text() == QStringLiteral("Loading events...");
            });
        };
        QVERIFY(!advises());
        tests::keepPicture(watch.grab().toImage(), QStringLiteral("reading-watch"));
        tests::keepPicture(desk.grab().toImage(), QStringLiteral("reading-desk"));
        // The same holds for the past, as long as it consists only of the partial replay.
        parts.feed.pause();
        look();
        QVERIFY(tests::passSeconds(parts.context, 1));
        QCOMPARE(claim(watch), QString());
        QCOMPARE(claim(desk), QString());
        parts.feed.setLive();

        (*cluster->sink).events(std::vector(rest));
        (*cluster->sink).whole(true);
        QTRY_VERIFY(!parts.feed.reading());
        QVERIFY(parts.feed.view().find(story->xid()) && !parts.feed.view().find(story->xid())->open());
        QTRY_COMPARE(watch.findChild<console::widgets::AlertBar*>()->text().trimmed(), QStringLiteral("No alerts."));
        QCOMPARE(watch.findChild<console::widgets::AlertBar*>()->glyph(), console::theme::Glyph::Check);
        QTRY_VERIFY(!watch.findChild<console::plots::TimeSeriesPlot*>()->asText().contains(u'?'));
        QTRY_VERIFY(!claim(desk).isEmpty());
        QTRY_VERIFY(advises());
    }

    // In a short window, one line represents all queues but one.
    void the_other_queues_are_not_called_empty_before_everything_is_read() {
        const auto cluster = std::make_shared<TellingCluster>();
        console::shell::Parts parts;
        console::desk::DeskPlace desk(parts.context);
        parts.feed.attach(cluster);
        desk.resize(1016, 450);
        desk.show();
        desk.activate();
        QTRY_VERIFY(cluster->sink != nullptr && parts.feed.partly());
        (*cluster->sink).events(tests::decidedNotTold()->takeEvents());
        const auto* others = desk.findChild<console::widgets::CountRow*>(QStringLiteral("deskOtherQueues"));
        QTRY_VERIFY(others->isVisible());
        QVERIFY(tests::passSeconds(parts.context, 1));
        QVERIFY(parts.feed.partly());
        QCOMPARE(others->accessibleName(), QStringLiteral("Other queues: ?"));
        desk.findChild<QAbstractButton*>(QStringLiteral("deskOtherQueues"))->click();
        auto* menu = desk.findChild<QMenu*>(QStringLiteral("queuesMenu"));
        QVERIFY(menu);
        for (const auto* entry : menu->actions()) QVERIFY2(entry->text().endsWith(QStringLiteral(": ?")), qPrintable(entry->text()));
        menu->close();
        (*cluster->sink).whole(true);
        QTRY_VERIFY(!parts.feed.reading());
        QTRY_VERIFY2(!others->accessibleName().endsWith(u'?'), qPrintable(others->accessibleName()));
    }

    void a_cluster_without_history_is_ready_quickly() {
        const auto cluster = std::make_shared<TellingCluster>();
        console::feed::Feed feed;
        feed.attach(cluster);
        QVERIFY(feed.reading());
        QTRY_VERIFY(cluster->sink != nullptr);
        (*cluster->sink).whole(true);
        QTRY_VERIFY(!feed.reading());
    }

    // The newest event of an idle cluster is some seconds old. That does not make the console late.
    void an_idle_cluster_is_not_reported_as_delayed() {
        const auto cluster = std::make_shared<TellingCluster>();
        console::feed::Feed feed;
        feed.attach(cluster);
        QTRY_VERIFY(cluster->sink != nullptr);
        tests::Script s(false);
        s.now = feed.liveHlc() - 7'000'000'000;
        s.start();
        (*cluster->sink).events(std::move(s.log));
        (*cluster->sink).whole(true);
        QTRY_VERIFY(!feed.reading());
        QVERIFY2(feed.lagNs() < 5'000'000'000, qPrintable(QString::number(feed.lagNs())));
    }
};

INDOUBT_TEST(FeedReadingTest);
#include "feed_reading_test.moc"
