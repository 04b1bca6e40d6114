// SPDX-License-Identifier: GPL-3.0-or-later
// Where focus goes and what Enter does: a visited list chooses nothing, a note begins in its text, Enter presses the focused button.
#include <QCheckBox>
#include <QFocusFrame>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QStandardItemModel>
#include <QVBoxLayout>

#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/rest_focus.h"

using namespace indoubt::console;
using namespace indoubt::console::widgets;

class WidgetsFocusTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    void a_list_that_is_only_visited_chooses_nothing() {
        QWidget window;
        QVBoxLayout layout(&window);
        QLineEdit other;
        DataTable table;
        layout.addWidget(&other);
        layout.addWidget(&table);
        QStandardItemModel model(3, 1);
        table.setModel(&model);
        QSignalSpy chosen(&table, &DataTable::rowChosen);
        window.show();
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        other.setFocus();
        for (const auto reason : {Qt::TabFocusReason, Qt::OtherFocusReason, Qt::ActiveWindowFocusReason}) {
            table.setFocus(reason);
            QCOMPARE(chosen.count(), 0);
            other.setFocus();
        }
        table.setFocus();
        QTest::keyClick(&table, Qt::Key_Down);
        QCOMPARE(chosen.count(), 1);
        QCOMPARE(table.currentIndex().row(), 0);
        model.removeRow(0);
        QCOMPARE(chosen.count(), 1);  // its neighbour was not chosen by anybody
        QTest::keyClick(&table, Qt::Key_Down);
        QCOMPARE(chosen.count(), 2);
    }

    // Whoever comes back by key from a dialog or a menu sees what the next Enter presses; a click needs no ring.
    void the_focus_frame_comes_back_with_the_focus() {
        QWidget window;
        QVBoxLayout layout(&window);
        QPushButton button(QStringLiteral("Deliver"));
        layout.addWidget(&button);
        window.show();
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        const auto focusFrameShown = [&](Qt::FocusReason reason) {
            QFocusEvent in(QEvent::FocusIn, reason);
            QCoreApplication::sendEvent(&button, &in);
            const auto* focusFrame = window.findChild<QFocusFrame*>();
            return focusFrame && focusFrame->widget() == &button;
        };
        for (const auto reason : {Qt::ActiveWindowFocusReason, Qt::PopupFocusReason}) {
            QTest::keyClick(&button, Qt::Key_F1);
            QVERIFY(focusFrameShown(reason));
            QTest::mouseClick(&window, Qt::LeftButton);
            QVERIFY(!focusFrameShown(reason));
        }
    }

    void what_only_writes_down_begins_in_its_text() {
        DialogFrame dialog(theme::Environment::Sandbox, "Local sandbox", "Note", nullptr);
        auto* words = dialog.addField("Note");
        dialog.setActButton("Write it down", false);
        QSignalSpy acted(&dialog, &DialogFrame::acted), left(&dialog, &QDialog::rejected);
        dialog.show();
        dialog.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        QTest::keyClicks(dialog.focusWidget(), QStringLiteral("customer called"));
        QCOMPARE(words->text(), QStringLiteral("customer called"));
        QCOMPARE(left.count(), 0);
        QTest::keyClick(words, Qt::Key_Return);
        QCOMPARE(acted.count(), 0);  // Enter in a field moves on
        dialog.actButton()->setFocus();
        QTest::keyClick(dialog.actButton(), Qt::Key_Return);
        QCOMPARE(acted.count(), 1);
    }

    // Whoever types on after Enter corrects what is wrong, and the next Enter does not press Cancel.
    void enter_stays_in_a_dialog_that_cannot_act_yet() {
        DialogFrame dialog(theme::Environment::Sandbox, "Local sandbox", "Note", nullptr);
        auto* words = dialog.addField("Note");
        auto* time = dialog.addField("Look at it again", false);
        auto* ticket = dialog.addField("Ticket", false);
        dialog.setActButton("Write it down", false);
        QSignalSpy left(&dialog, &QDialog::rejected);
        dialog.show();
        dialog.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        const auto enter = [&] { QTest::keyClick(dialog.focusWidget(), Qt::Key_Return); };
        enter();
        QCOMPARE(dialog.focusWidget(), words);  // nothing is in it yet
        words->setText("call her");
        enter();
        QCOMPARE(dialog.focusWidget(), time);
        dialog.setBlockedWhy("\"soon\" is no time", time);
        enter();
        QCOMPARE(dialog.focusWidget(), time);
        ticket->setFocus();
        enter();
        QCOMPARE(dialog.focusWidget(), time);
        dialog.setBlockedWhy("None of them can be ended any more.");
        ticket->setFocus();
        enter();
        enter();
        QCOMPARE(dialog.focusWidget(), ticket);
        dialog.setBlockedWhy({});
        enter();
        QCOMPARE(dialog.focusWidget(), dialog.actButton());
        QCOMPARE(left.count(), 0);
    }

    // "The customer was told this" stays on record: who types a note and presses Enter has not said so.
    void enter_ticks_nothing() {
        DialogFrame dialog(theme::Environment::Sandbox, "Local sandbox", "Note", nullptr);
        auto* words = dialog.addField(QStringLiteral("Note"));
        auto* reported = new QCheckBox(QStringLiteral("The customer was told this"), &dialog);
        dialog.body()->addWidget(reported);
        dialog.setSafeButton(QStringLiteral("Cancel"));
        dialog.setActButton(QStringLiteral("Write it down"), false);
        dialog.show();
        dialog.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        QTest::keyClicks(words, QStringLiteral("an internal remark"));
        QTest::keyClick(words, Qt::Key_Return);
        QCOMPARE(dialog.focusWidget(), reported);
        QTest::keyClick(reported, Qt::Key_Return);
        QVERIFY(!reported->isChecked());
        QCOMPARE(dialog.focusWidget(), dialog.actButton());
    }

    void a_text_that_may_stay_empty_is_typed_at_once() {
        DialogFrame dialog(theme::Environment::Sandbox, "Local sandbox", "Approve", nullptr);
        auto* reason = dialog.addField(QStringLiteral("Reason"), false);
        dialog.setSafeButton(QStringLiteral("Not now"));
        dialog.setActButton(QStringLiteral("Approve"));
        dialog.show();
        dialog.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        QCOMPARE(dialog.focusWidget(), reason);
    }

    // It says something else by the time the dialog closes, and the next space would press that.
    void a_button_that_has_opened_a_dialog_does_not_get_the_keys_back() {
        QWidget window;
        QVBoxLayout layout(&window);
        auto* button = secondaryButton(QStringLiteral("Release"), &window);
        auto* list = new DataTable(&window);
        layout.addWidget(button);
        layout.addWidget(list);
        window.show();
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        button->setFocus();
        QDialog dialog(&window);
        QLineEdit remark(&dialog);
        dialog.open();
        dialog.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        remark.setFocus();
        QTRY_VERIFY(remark.hasFocus());
        restFocus(button);
        dialog.accept();
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        QTRY_COMPARE(QApplication::focusWidget(), static_cast<QWidget*>(list));
    }

    void enter_presses_the_focused_button() {
        QWidget window;
        QVBoxLayout layout(&window);
        auto* button = primaryButton(QStringLiteral("Pay"), &window);
        layout.addWidget(button);
        QSignalSpy clicked(button, &QPushButton::clicked);
        window.show();
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        button->setFocus(Qt::TabFocusReason);
        for (const int key : {Qt::Key_Return, Qt::Key_Enter, Qt::Key_Space}) QTest::keyClick(button, static_cast<Qt::Key>(key));
        QCOMPARE(clicked.count(), 3);
        button->setEnabled(false);
        QTest::keyClick(button, Qt::Key_Return);
        QCOMPARE(clicked.count(), 3);
    }
};

INDOUBT_TEST(WidgetsFocusTest);
#include "widgets_focus_test.moc"
