// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Keyboard use of Watch: after the focused button has done its work, the next Enter does nothing, and Tab continues from there.
#include <QPushButton>

#include "console/support/story_support.h"
#include "places/watch/causes_pane.h"
#include "places/watch/payments_pane.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/cards.h"

using namespace indoubt;

class WatchFocusTest : public QObject {
    Q_OBJECT

    static bool hasFocus(const QWidget* place) {
        const auto* focus = QApplication::focusWidget();
        return focus && (focus == place || place->isAncestorOf(focus));
    }
    static QString focused() { return QApplication::focusWidget() ? QApplication::focusWidget()->objectName() : QStringLiteral("nothing"); }

  private slots:
    void initTestCase() { console::widgets::handRestMs() = 600'000; }  // however slow this machine is
    void cleanupTestCase() { console::widgets::handRestMs() = 3000; }

    void the_next_enter_does_nothing_when_a_cause_has_ended_data() {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("step");
        QTest::newRow("Remove faults") << QStringLiteral("hold COMMIT from T to B always") << QStringLiteral("step.fault.clear");
        QTest::newRow("Restart T") << QStringLiteral("crash before force COMMIT at T") << QStringLiteral("step.node.restart.T");
    }
    void the_next_enter_does_nothing_when_a_cause_has_ended() {
        QFETCH(QString, fault);
        QFETCH(QString, step);
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto other = console.client().submit(tests::story_payment("INV-1"), std::nullopt, client::Wait::applied);
        QVERIFY(other.ok());
        QVERIFY(console.client().add_fault(fault.toStdString(), "test").ok());
        const auto stuck = console.client().submit(tests::story_payment("INV-2"), std::nullopt, client::Wait::none);
        QVERIFY(stuck.ok());
        console.context().selection->selectPayment(other->xid);
        console.go(1);
        auto* pane = console.find<console::watch::CausesPane>(QStringLiteral("causesPane"));
        QPointer<QPushButton> button;
        QTRY_VERIFY_WITH_TIMEOUT((button = console.find<QPushButton>(step)) && button->isEnabled(), 15'000);
        button->setFocus(Qt::TabFocusReason);
        QTRY_VERIFY(button && button->hasFocus());
        const QString filter = console.find<console::watch::PaymentsPane>(QStringLiteral("paymentsPane"))->filter();
        const auto enter = [] { QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return); };
        enter();
        const auto harmless = [&] {
            if (!hasFocus(pane) || qobject_cast<QAbstractButton*>(QApplication::focusWidget())) return false;
            enter();
            return console.window().places()->current() == QLatin1String("watch") && console.context().selection->xid() == other->xid &&
                   console.find<console::watch::PaymentsPane>(QStringLiteral("paymentsPane"))->filter() == filter;
        };
        QTRY_VERIFY_WITH_TIMEOUT(!button || !button->hasFocus(), 15'000);
        QVERIFY2(harmless(), qPrintable(focused()));
        QTRY_COMPARE_WITH_TIMEOUT(pane->causes(), 0, 40'000);
        QVERIFY2(harmless(), qPrintable(focused()));
    }

    void tab_goes_from_each_card_to_its_buttons() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.go(1);
        auto* pane = console.find<console::watch::CausesPane>(QStringLiteral("causesPane"));
        for (const char* node : {"B", "C"}) {
            QVERIFY(console.client().node(base::NodeId::of(node), client::NodeAction::crash, "test").ok());
            QTRY_VERIFY_WITH_TIMEOUT(console.find<QPushButton>(QStringLiteral("step.node.restart.") + QLatin1String(node)), 15'000);
        }
        QCOMPARE(pane->causes(), 2);
        auto* first = console.find<QPushButton>(QStringLiteral("step.node.restart.B"))->parentWidget();
        first->setFocus(Qt::TabFocusReason);
        QStringList passed;
        for (int i = 0; i < 4; ++i) {
            passed << focused().section(u'.', 0, focused().startsWith(QStringLiteral("cause.")) ? 2 : 3);
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        }
        QCOMPARE(passed, (QStringList{"cause.node-down.B", "step.node.restart.B", "cause.node-down.C", "step.node.restart.C"}));
        QVERIFY2(!hasFocus(pane), qPrintable(focused()));  // All counters are zero, and therefore hidden.
    }

    // The next alert replaces the acknowledged one.
    void one_enter_acknowledges_one_alert() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        for (const char* node : {"B", "C"}) QVERIFY(console.client().node(base::NodeId::of(node), client::NodeAction::crash, "test").ok());
        console.go(1);
        auto* alert = console.find<console::widgets::AlertBar>(QStringLiteral("alertBar"));
        QTRY_VERIFY_WITH_TIMEOUT(alert->text().contains(QStringLiteral("Also: 1 other cause.")), 15'000);
        auto* acknowledge = alert->findChild<QPushButton*>(QStringLiteral("acknowledge"));
        QVERIFY(acknowledge);
        acknowledge->setFocus(Qt::TabFocusReason);
        for (int i = 0; i < 2; ++i) QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QVERIFY2(!alert->isCalm(), qPrintable(alert->text()));
        QCOMPARE(QApplication::focusWidget(), alert);
    }

    void a_filter_that_is_cleared_leaves_the_focus_at_its_list() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.go(1);
        auto* payments = console.find<console::watch::PaymentsPane>(QStringLiteral("paymentsPane"));
        payments->setFilter(QStringLiteral("is:stuck"));
        auto* clear = console.find<QPushButton>(QStringLiteral("clearPaymentsFilter"));
        QVERIFY(clear);
        clear->setFocus(Qt::TabFocusReason);
        QTest::keyClick(clear, Qt::Key_Return);
        QVERIFY(payments->filter().isEmpty());
        QCOMPARE(focused(), QStringLiteral("paymentsTable"));
    }
};

INDOUBT_TEST(WatchFocusTest);
#include "watch_focus_test.moc"
