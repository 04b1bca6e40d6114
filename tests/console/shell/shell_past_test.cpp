// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// At a past time when A was down and a link was cut, no part of the window presents that state as current.
#include <QLabel>

#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "places/watch/cluster_map.h"
#include "support/test_main.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/rail.h"

using namespace indoubt;

class ShellPastTest : public QObject {
    Q_OBJECT
  private slots:
    void every_part_of_the_window_shows_the_selected_time_or_is_marked_as_live() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        auto& feed = console.feed();
        const auto A = base::NodeId::of("A");
        const auto title = console.window().windowTitle();
        const auto* band = console.window().findChild<console::widgets::EnvironmentBand*>();
        const auto* rail = console.window().findChild<console::widgets::Rail*>();
        QTRY_COMPARE(band->accessibleDescription(), QStringLiteral("all 4 nodes up"));
        const auto cut = console.client().add_fault("cut T to B", "ana");
        QVERIFY(cut.ok() && console.client().node(A, client::NodeAction::crash, "ana").ok());
        QTRY_VERIFY(feed.newest().node(A)->state == view::NodeState::down && !feed.newest().cuts().empty());
        QTRY_COMPARE_WITH_TIMEOUT(band->accessibleDescription(), QStringLiteral("A is down"), 3000);
        const auto then = feed.totalEvents();
        QVERIFY(console.client().node(A, client::NodeAction::restart, "ana").ok() &&
                console.client().clear_faults(std::nullopt, "ana").ok());
        QTRY_VERIFY_WITH_TIMEOUT(feed.newest().node(A)->state == view::NodeState::up && feed.newest().cuts().empty(), 10000);
        QTRY_COMPARE_WITH_TIMEOUT(band->accessibleDescription(), QStringLiteral("all 4 nodes up"), 3000);

        console.go(1);
        feed.scrubTo(then);
        QTRY_COMPARE(feed.shownEvents(), then);
        QTRY_VERIFY2(band->accessibleDescription().endsWith(QStringLiteral(": A down")), qPrintable(band->accessibleDescription()));
        QCOMPARE(rail->accessibleDescription(), QStringLiteral("paused 3 of 4 up"));
        QVERIFY2(console.window().windowTitle().contains(QStringLiteral(", as of ")), qPrintable(console.window().windowTitle()));
        auto* alert = console.find<console::widgets::AlertBar>(QStringLiteral("alertBar"));
        QTRY_VERIFY2(alert->text().contains(QStringLiteral("Now: No alerts.")) && alert->text().contains(QStringLiteral(": A down since")),
                     qPrintable(alert->text()));
        const auto map = console.find<console::watch::ClusterMap>(QStringLiteral("clusterMap"))->asText();
        QVERIFY2(map.contains(QStringLiteral("A Hafenbank: down")) && map.contains(QStringLiteral("T → B cut")), qPrintable(map));
        const auto* badge = console.find<console::widgets::Chip>(QStringLiteral("invariantsBadge"));
        QVERIFY2(!badge || badge->text().startsWith(QStringLiteral("Now: ")), qPrintable(badge ? badge->text() : QString()));
        QTRY_COMPARE(console.faultTags(), QStringList{"T → B cut"});
        QVERIFY(tests::passSeconds(console.context(), 2));  // the live cluster's replies have arrived
        QCOMPARE(console.faultTags(), QStringList{"T → B cut"});
        QVERIFY(!console.find<QWidget>("fault.1")->isEnabled() && !console.find<QWidget>("injectFault")->isEnabled());

        feed.setLive();
        QTRY_COMPARE(band->accessibleDescription(), QStringLiteral("all 4 nodes up"));
        QCOMPARE(console.window().windowTitle(), title);
        QCOMPARE(console.faultTags(), QStringList());
    }
};

INDOUBT_TEST(ShellPastTest);
#include "shell_past_test.moc"
