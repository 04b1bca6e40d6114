// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// At a past time when A was down and a link was cut, no part of the window presents that state as current.
#include <QLabel>

#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "feed/actions/traffic.h"
#include "places/watch/cluster_map.h"
#include "places/watch/payments_model.h"
#include "support/test_main.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/time_bar.h"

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
        const auto problems = [band] {
            return band->accessibleDescription().isEmpty() ? QString() : band->findChild<QWidget*>("band.problem")->toolTip();
        };
        console.go(4);
        const auto cut = console.client().add_fault("cut T to B", "ana");
        QVERIFY(cut.ok() && console.client().node(A, client::NodeAction::crash, "ana").ok());
        QTRY_VERIFY(feed.newest().node(A)->state == view::NodeState::down && !feed.newest().cuts().empty());
        QTRY_VERIFY2(problems().contains(QStringLiteral("A down since")), qPrintable(problems()));
        const auto then = feed.totalEvents();
        QVERIFY(console.client().node(A, client::NodeAction::restart, "ana").ok() &&
                console.client().clear_faults(std::nullopt, "ana").ok());
        QTRY_VERIFY_WITH_TIMEOUT(feed.newest().node(A)->state == view::NodeState::up && feed.newest().cuts().empty(), 10000);
        QTRY_COMPARE(problems(), QString());

        feed.scrubTo(then);
        QTRY_COMPARE(feed.shownEvents(), then);
        QTRY_VERIFY2(problems().contains(QStringLiteral("A down since")), qPrintable(problems()));
        QCOMPARE(console.find<QPushButton>(QStringLiteral("band.live"))->text(), QStringLiteral("Back to live"));
        console.go(1);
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
        QTRY_COMPARE(problems(), QString());
        QCOMPARE(console.window().windowTitle(), title);
        QCOMPARE(console.faultTags(), QStringList());
    }

    void the_frame_is_quiet_and_shows_what_goes_on_outside_watch() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, {1280, 720});
        QVERIFY(console.untilLive());
        console.go(1);
        const auto* band = console.window().findChild<console::widgets::EnvironmentBand*>();
        const auto* bar = console.window().findChild<console::widgets::TimeBar*>();
        const auto shown = [&] {
            QStringList parts;
            for (const char* name : {"band.traffic", "band.faults", "band.live"})
                if (const auto* part = console.find<QAbstractButton>(name)) parts << part->text();
            return parts.join(u'|');
        };
        console.context().traffic->setRate(1);
        QTRY_VERIFY(console.feed().newest().size() > 0);
        QVERIFY(console.client().add_fault("delay 1500ms YES from B to T always", "ana").ok());
        for (const char* node : {"C", "T"}) QVERIFY(console.client().node(base::NodeId::of(node), client::NodeAction::crash, "ana").ok());
        QTRY_VERIFY(console.feed().newest().is_away(base::NodeId::of("T")));
        QTRY_COMPARE(shown(), QString("Live"));
        QVERIFY(!bar->isVisible() && !console.find<QWidget>("band.problem"));

        console.go(2);
        QTRY_COMPARE(shown(), QString("Traffic 1/s|1 fault|Live"));
        const auto* problem = band->findChild<QWidget*>("band.problem");
        QTRY_VERIFY2(problem->toolTip().contains("T down since") && problem->toolTip().contains("C down since"),
                     qPrintable(problem->toolTip()));
        for (const int width : {640, 720, 900, 1024, 1280}) {
            console.window().resize(width, 720);
            tests::drainEvents();
            QRegion taken;
            for (const QWidget* part : band->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
                if (!part->isVisible()) continue;
                QVERIFY2(band->rect().contains(part->geometry()) && !taken.intersects(part->geometry()), qPrintable(part->objectName()));
                taken += part->geometry();
            }
            QVERIFY2(problem->isVisible(), qPrintable(QString::number(width)));
        }
        console.context().traffic->setRate(0);
        QTRY_COMPARE(shown(), QString("1 fault|Live"));
        QVERIFY(console.press("band.problem"));
        QCOMPARE(console.window().places()->current(), QString("watch"));

        QVERIFY(console.press("band.pause"));
        QVERIFY(console.feed().isPast() && bar->isVisible());
        QVERIFY(console.press("band.live"));
        QVERIFY(console.feed().isLive() && !bar->isVisible());
    }

    // No log has a payment that was rejected during an outage. One of these is paid later, and then has no row of its own.
    void the_list_of_an_earlier_time_has_the_payments_that_had_been_rejected() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.go(1);
        const auto T = base::NodeId::of("T");
        const auto pay = [&](const char* reference) {
            auto payment = tests::story_payment(reference);
            payment.idempotency_key = reference;
            return console.client().submit(payment, std::nullopt, client::Wait::applied).ok();
        };
        const auto listed = [&] {
            const auto* model = console.window().findChild<console::watch::PaymentsModel*>();
            QStringList rows;
            for (int row = 0; row < model->rowCount(); ++row)
                rows << model->index(row, console::watch::PaymentsModel::Reference).data().toString() + u' ' +
                            model->index(row, console::watch::PaymentsModel::State).data().toString();
            return rows.join(", ");
        };
        QVERIFY(console.client().node(T, client::NodeAction::crash, "ana").ok());
        QVERIFY(!pay("LOST") && !pay("RETRIED"));
        QTRY_COMPARE(listed(), QString("RETRIED rejected, LOST rejected"));
        const std::int64_t rejected = (QDateTime::currentMSecsSinceEpoch() + 1) * 1'000'000;
        QTRY_VERIFY(console.feed().liveHlc() > rejected);
        const std::int64_t then = console.feed().liveHlc();
        QTRY_VERIFY(QDateTime::currentMSecsSinceEpoch() * 1'000'000 > then);
        QVERIFY(!pay("LATER"));
        QVERIFY(console.client().node(T, client::NodeAction::restart, "ana").ok());
        QVERIFY(QTest::qWaitFor([&] { return pay("RETRIED"); }, tests::wait_limit_ms));
        const QString now = "RETRIED paid, LATER rejected, LOST rejected";
        QTRY_COMPARE(listed(), now);

        console.feed().scrubToTime(then);
        QTRY_COMPARE(listed(), QString("RETRIED rejected, LOST rejected"));
        console.feed().scrubTo(console.feed().totalEvents());
        QTRY_COMPARE(listed(), now);
    }
};

INDOUBT_TEST(ShellPastTest);
#include "shell_past_test.moc"
