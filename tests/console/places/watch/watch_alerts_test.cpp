// SPDX-License-Identifier: GPL-3.0-or-later
// The alert line: it names who is concerned, it stays acknowledged while its cause lasts, and looking back it says that it tells of now.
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

    // B does not hear T: one payment after the other is decided and does not reach it in time.
    void what_was_acknowledged_stays_so_while_payments_come_and_go() {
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
    void what_was_acknowledged_stays_so_after_a_new_start_and_what_comes_anew_does_not() {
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

    // One forced outcome stood first for as long as nobody forgot it, with hundreds of stuck payments behind it.
    void what_holds_up_payments_comes_before_what_was_forced() {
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
        QTRY_VERIFY2(watch.alert->text().startsWith(QStringLiteral("Outcomes were forced")), qPrintable(watch.alert->text()));
        QVERIFY2(!watch.alert->text().contains(QStringLiteral("stuck")), qPrintable(watch.alert->text()));  // it is over
        made.fault("T", "drop COMMIT from T to B times 30");
        made.pay("INV-2032");
        made.passMs(5000);
        show(all, made);
        watch.place.activate();
        QTRY_VERIFY2(watch.alert->text().startsWith(QStringLiteral("A decision has not reached B (")), qPrintable(watch.alert->text()));
    }

    // At the end of a long line it was cut off.
    void that_new_payments_are_turned_away_comes_before_how_many_wait() {
        auto made = undetermined();
        Surroundings all;
        show(all, *made);
        Open watch(all);
        QTRY_VERIFY2(watch.alert->text().contains(QStringLiteral(" s). New payments are rejected. 1 payment stuck")),
                     qPrintable(watch.alert->text()));
    }

    void looking_back_it_tells_of_now_and_names_what_was_wrong_then() {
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
