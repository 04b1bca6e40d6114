// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// What hands do to the whole window: a look at another place chooses nothing, the palette finds actions by their names, closing
// asks while payments are in doubt.
#include <QListView>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>

#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "places/watch/payments_pane.h"
#include "ui/widgets/command_palette.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/filter_field.h"

using namespace indoubt;

class ShellHandsTest : public QObject {
    Q_OBJECT
  private slots:
    void the_money_of_the_story_is_there_before_the_first_payment() {
        tests::ConsoleUnderTest console(true);
        QVERIFY(console.untilLive());
        QTableView* money = nullptr;
        QTRY_VERIFY_WITH_TIMEOUT((money = console.find<QTableView>(QStringLiteral("storyMoney"))) && money->model()->rowCount() >= 4, 5000);
        console.shoot(QStringLiteral("story-0-money"));
    }

    // What is typed into a place that was only just opened presses no button.
    void no_button_has_the_focus_unseen() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.context().commands->run(QStringLiteral("drill.stuck")));
        console.go(2);
        QPushButton* deliver = nullptr;
        QTRY_VERIFY_WITH_TIMEOUT((deliver = console.find<QPushButton>(QStringLiteral("act.4"))), 12000);
        deliver->setFocus();
        QCOMPARE(console.window().focusWidget(), deliver);
        console.go(1);
        console.find<console::watch::PaymentsPane>(QStringLiteral("paymentsPane"))->table()->setFocus();
        console.go(2);
        QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("act.4")));
        QVERIFY2(!qobject_cast<QAbstractButton*>(console.window().focusWidget()), "a button would be pressed by the next space");
    }

    void going_to_watch_and_back_keeps_the_chosen_payment() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto one = console.client().submit(tests::story_payment("INV-7001"), std::nullopt, client::Wait::applied);
        const auto two = console.client().submit(tests::story_payment("POS-7002"), std::nullopt, client::Wait::applied);
        QVERIFY(one.ok() && two.ok());
        QVERIFY(console.until(two->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::committed; }));
        const auto key = [&](Qt::Key number) { QTest::keyClick(&console.window(), number, Qt::ControlModifier); };
        key(Qt::Key_1);
        auto* watch = console.find<console::watch::PaymentsPane>(QStringLiteral("paymentsPane"));
        QVERIFY(watch);
        watch->setFilter(QStringLiteral("ref:POS-7002"));
        QTRY_VERIFY(watch->model()->rowCount() == 1 && watch->model()->xidAt(0) == two->xid);
        QTest::mouseClick(watch->table()->viewport(), Qt::LeftButton, {}, QPoint(60, 8));
        QTRY_COMPARE(console.context().selection->xid(), two->xid);
        key(Qt::Key_2);
        console.context().selection->selectPayment(one->xid);
        for (int i = 0; i < 2; ++i) {
            key(Qt::Key_1);
            watch->table()->setFocus(Qt::OtherFocusReason);
            QVERIFY(tests::drain(*console.context().executor));
            QCOMPARE(console.context().selection->xid(), one->xid);
            key(Qt::Key_2);
            QVERIFY(tests::drain(*console.context().executor));
            QCOMPARE(console.context().selection->xid(), one->xid);
        }
        // A filter goes on to its list with Enter, and Enter there chooses.
        key(Qt::Key_1);
        QTest::keyClick(&console.window(), Qt::Key_F, Qt::ControlModifier);
        auto* field = console.find<console::widgets::FilterField>(QStringLiteral("paymentsFilter"));
        QTRY_VERIFY(field && field->hasFocus());
        QTest::keyClick(field, Qt::Key_Return);
        QTRY_VERIFY(watch->table()->hasFocus());
        QCOMPARE(console.context().selection->xid(), one->xid);
        QTest::keyClick(watch->table(), Qt::Key_Return);
        QTRY_COMPARE(console.context().selection->xid(), two->xid);

        QTest::keyClick(&console.window(), Qt::Key_K, Qt::ControlModifier);
        auto* palette = console.window().findChild<console::widgets::CommandPalette*>();
        QTRY_VERIFY(palette->isVisible());
        auto* list = palette->findChild<QListView*>(QStringLiteral("palette.list"));
        const auto first = [&](const QString& query) {
            palette->open(query);
            return list->currentIndex().data().toString();
        };
        QVERIFY2(first(QStringLiteral("resolve")).contains(QStringLiteral("resolve")), qPrintable(first(QStringLiteral("resolve"))));
        QVERIFY2(first(QStringLiteral("traffic")).contains(QStringLiteral("traffic"), Qt::CaseInsensitive), qPrintable(first(QStringLiteral("traffic"))));
        QVERIFY2(!first({}).contains(QStringLiteral("axis")), qPrintable(first({})));
        QTest::keyClick(palette->findChild<QLineEdit*>(), Qt::Key_Escape);
    }

    void a_payment_asked_for_at_the_desk_is_the_only_one_in_the_history() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto paid = console.client().submit(tests::story_payment("INV-7004"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        QVERIFY(console.client().add_fault("crash before force COMMIT at T", "test").ok());
        (void)console.client().submit(tests::story_payment("INV-7005"), std::nullopt, client::Wait::none);
        QTRY_VERIFY_WITH_TIMEOUT(console.feed().view().counters(console.feed().nowHlc()).stuck > 0, 10000);
        auto& selection = *console.context().selection;
        QVERIFY(selection.xid().empty());  // or the Desk would not choose
        const QSignalSpy changes(&selection, &console::feed::Selection::paymentChanged);
        console.context().navigator->openPayment(QStringLiteral("desk"), paid->xid);
        QCOMPARE(selection.xid(), paid->xid);
        QCOMPARE(changes.size(), 1);
        console.context().navigator->run(QStringLiteral("window.tearoff"));
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("window.desk")));
        QCOMPARE(selection.xid(), paid->xid);
        QCOMPARE(changes.size(), 1);
    }

    void closing_asks_while_payments_are_in_doubt_and_keeps_the_cluster() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("crash after force COMMIT at T", "test").ok());
        (void)console.client().submit(tests::story_payment("INV-7003"), std::nullopt, client::Wait::none);
        // Until it is stuck, a payment is blocked only for a moment during each inquiry.
        const auto counters = [&console] { return console.feed().newest().counters(console.feed().liveHlc()); };
        QTRY_VERIFY_WITH_TIMEOUT(counters().stuck > 0 && counters().blocked > 0, 20'000);
        console.window().close();
        QWidget* dialog = nullptr;
        QTRY_VERIFY((dialog = console.find<QWidget>(QStringLiteral("closeDialog"))));
        QVERIFY(console.window().isVisible() && console.window().live());
        console.shoot(QStringLiteral("close-asks"));
        QVERIFY(console.press(QStringLiteral("dialog.safe")));
        QTRY_VERIFY(!console.find<QWidget>(QStringLiteral("closeDialog")));
        QVERIFY(console.client().info().ok());

        QTRY_VERIFY(!console.window().findChild<QWidget*>(QStringLiteral("closeDialog")));  // it is deleted later
        console.keys(Qt::Key_Q, Qt::ControlModifier);
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("closeDialog")));
        QVERIFY(console.window().isVisible() && console.window().live());
    }
};

INDOUBT_TEST(ShellHandsTest);
#include "shell_hands_test.moc"
