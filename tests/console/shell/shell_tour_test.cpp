// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// The tour shows one step at a time and can be completed with the Enter key alone.
#include "console/support/story_support.h"
#include "shell/tour/first_run.h"
#include "support/test_main.h"

using namespace indoubt;

class ShellTourTest : public QObject {
    Q_OBJECT

    static QString focused() { return QApplication::focusWidget() ? QApplication::focusWidget()->objectName() : QString(); }
    static void pressEnter() { QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return); }

  private slots:
    void enter_alone_completes_the_tour() {
        tests::ConsoleUnderTest console(true);
        console.window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&console.window()));
        QVERIFY(console.untilLive());
        QVERIFY(console.text("story.purpose").startsWith("Indoubt runs payments"));

        const struct {
            const char *title, *focus, *verdict;
        } steps[] = {{"Make a payment", "story.act", nullptr},
                     {"The payment is committed", "story.act", nullptr},
                     {"Crash the coordinator", "story.act", nullptr},
                     {"The payment is in doubt", "story.answer0", nullptr},
                     {"The payment is in doubt", "story.answer1", "T "},
                     {"The payment is in doubt", "story.answer2", "would pay twice"},
                     {"The payment is in doubt", "story.act", "Correct. No bank has posted the payment yet"},
                     {"Restart the coordinator", "story.act", nullptr}};
        for (const auto& step : steps) {
            QTRY_COMPARE_WITH_TIMEOUT(console.text("story.title"), QString(step.title), 30'000);
            QCOMPARE(focused(), QString(step.focus));
            QVERIFY(!console.find<QWidget>("story.door.traffic"));
            if (step.verdict) QVERIFY2(console.text("story.verdict").contains(step.verdict), qPrintable(console.text("story.verdict")));
            pressEnter();
            if (focused() == "storyCard") pressEnter();  // has no effect while the step is running
        }

        QTRY_COMPARE_WITH_TIMEOUT(console.text("story.title"), QString("The payment is resolved"), 30'000);
        QVERIFY(console.find<QWidget>("story.door.traffic"));
        QCOMPARE(console.feed().newest().size(), std::size_t{2});
        QCOMPARE(console.feed().newest().find(console.window().firstRun()->badPayment())->state, view::PaymentState::committed);
        QCOMPARE(focused(), QString("story.act"));
        pressEnter();
        QVERIFY(!console.window().firstRun()->active());
        QCOMPARE(console.window().places()->current(), QString("watch"));
    }
};

INDOUBT_TEST(ShellTourTest);
#include "shell_tour_test.moc"
