// SPDX-License-Identifier: GPL-3.0-or-later
// The alert bar names the affected nodes, stays acknowledged while the cause lasts, and says that it refers to the present while the past
// is shown.
#include <QAccessible>
#include <QRegularExpression>
#include <QSettings>
#include <QtTest>

#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "places/watch/watch_place.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/alert_bar.h"

namespace indoubt::tests {

using namespace console;

class WatchAlertsTest : public QObject {
    Q_OBJECT

    struct Open {
        explicit Open(Surroundings& all) : place(all.context()) {
            place.resize(1368, 828);
            place.show();
            place.activate();
            alert = place.findChild<widgets::AlertBar*>(QStringLiteral("alertBar"));
        }
        watch::WatchPlace place;
        widgets::AlertBar* alert;
    };
    static void show(Surroundings& all, DeskCase& made) { all.show(Trace{made.takeEvents(), made.xid(), 0}); }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void init() { QSettings().clear(); }

    // B receives nothing from T, so one decision after another fails to reach it in time.
    void an_acknowledgement_lasts_while_payments_come_and_go() {
        DeskCase made;
        made.fault("T", "drop COMMIT from T to B times 30");
        made.pay("INV-2031");
        made.passMs(5000);
        Surroundings all;
        show(all, made);
        Open watch(all);
        QTRY_VERIFY(!watch.alert->isCalm());
        QVERIFY2(watch.alert->text().startsWith(QStringLiteral("A decision has not reached B (")), qPrintable(watch.alert->text()));
        emit watch.alert->acknowledged();
        QVERIFY(watch.alert->isCalm());
        for (int i = 0; i < 3; ++i) {
            made.heal("T");
            made.passMs(9000);  // this one comes through
            made.fault("T", "drop COMMIT from T to B times 30");
            made.pay("INV-" + std::to_string(2032 + i));
            made.passMs(4000);
            show(all, made);
            watch.place.activate();
            QTRY_VERIFY(all.feed->newest().find(made.xid()));
            QVERIFY2(watch.alert->isCalm(), qPrintable(watch.alert->text()));
            QVERIFY2(watch.alert->text().contains(QStringLiteral("1 acknowledged alert")), qPrintable(watch.alert->text()));
        }
    }

    // The console is ended and started again, as after a crash.
    void an_acknowledgement_survives_a_restart_but_does_not_cover_a_new_cause() {
        auto made = undetermined();
        const Trace notified{made->takeEvents(), made->xid(), 0};
        {
            Surroundings all;
            all.show(notified);
            Open watch(all);
            QTRY_VERIFY(!watch.alert->isCalm());
            emit watch.alert->acknowledged();
            QVERIFY(watch.alert->isCalm());
        }
        Surroundings all;
        all.show(notified);
        Open watch(all);
        QTRY_VERIFY2(watch.alert->text().contains(QStringLiteral("1 acknowledged alert")), qPrintable(watch.alert->text()));
        QVERIFY(watch.alert->isCalm());
        made->restart("T");
        made->passMs(3000);
        made->fault("T", "crash before force COMMIT at T");
        made->pay("INV-2043");
        made->passMs(3000);
        show(all, *made);
        watch.place.activate();
        QTRY_VERIFY2(!watch.alert->isCalm(), qPrintable(watch.alert->text()));
    }

    // An unforgotten forced outcome must not hide hundreds of stuck payments.
    void blocking_causes_come_before_forced_outcomes() {
        DeskCase made;
        made.fault("T", "drop COMMIT from T to B times 30");
        made.pay("INV-2031");
        made.passMs(4000);
        made.order("B", DeskCase::Order::ForceCommit);
        made.heal("T");
        made.passMs(30'000);
        Surroundings all;
        show(all, made);
        Open watch(all);
        QTRY_VERIFY2(watch.alert->isCalm() && watch.alert->text().contains(QStringLiteral("only need to be closed")),
                     qPrintable(watch.alert->text()));
        QVERIFY2(!watch.alert->text().contains(QStringLiteral("stuck")), qPrintable(watch.alert->text()));  // the cause has ended
        made.fault("T", "drop COMMIT from T to B times 30");
        made.pay("INV-2032");
        made.passMs(5000);
        show(all, made);
        watch.place.activate();
        QTRY_VERIFY2(watch.alert->text().startsWith(QStringLiteral("A decision has not reached B (")), qPrintable(watch.alert->text()));
    }

    // At the end of a long line it would be cut off.
    void the_rejection_of_new_payments_follows_the_cause() {
        auto made = undetermined();
        Surroundings all;
        show(all, *made);
        Open watch(all);
        QTRY_VERIFY2(watch.alert->text().contains(QRegularExpression(R"(^Coordinator T is down .*\. New payments are rejected)")),
                     qPrintable(watch.alert->text()));
        QCOMPARE(watch.alert->accessibleDescription(), QStringLiteral("1 payment is stuck"));
    }

    void the_banner_and_the_map_tell_screen_readers_what_they_show() {
        auto made = undetermined();
        Surroundings all;
        Open watch(all);
        const QAccessibleInterface* banner = QAccessible::queryAccessibleInterface(watch.alert);
        const QAccessibleInterface* map = QAccessible::queryAccessibleInterface(watch.place.findChild<QWidget*>("clusterMap"));
        QCOMPARE(banner->role(), QAccessible::AlertMessage);
        QCOMPARE(map->role(), QAccessible::Graphic);
        show(all, *made);
        QTRY_VERIFY(banner->text(QAccessible::Description).contains("Coordinator T is down"));
        QVERIFY(banner->text(QAccessible::Description).contains("1 payment is stuck"));
        QTRY_VERIFY2(map->text(QAccessible::Description).contains("T: down"), qPrintable(map->text(QAccessible::Description)));
    }

    void in_the_past_the_bar_shows_the_present_and_names_the_causes_of_that_time() {
        auto made = undetermined();
        Surroundings all;
        show(all, *made);
        const auto then = all.feed->totalEvents();
        made->passMs(100);
        made->restart("T");
        made->passMs(3000);
        show(all, *made);
        Open watch(all);
        QTRY_COMPARE(watch.alert->text().trimmed(), QStringLiteral("No alerts."));
        all.feed->scrubTo(then);
        QTRY_COMPARE(all.feed->shownEvents(), then);
        const auto says = [&](const char* words) { return watch.alert->text().contains(QLatin1String(words)); };
        QTRY_VERIFY2(says("Now: No alerts. At ") && says(": T down since "), qPrintable(watch.alert->text()));
        all.feed->setLive();
        QTRY_COMPARE(watch.alert->text().trimmed(), QStringLiteral("No alerts."));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::WatchAlertsTest;
INDOUBT_TEST(WatchAlertsTest);
#include "watch_alerts_test.moc"
