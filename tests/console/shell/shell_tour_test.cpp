// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// The tour shows one step at a time and can be completed with the Enter key alone.
#include <QToolTip>

#include "console/support/desktop.h"
#include "places/timeline/timeline_canvas.h"
#include "shell/help/glossary.h"
#include "shell/tour/first_run.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/text_recorder.h"

using namespace indoubt;

class ShellTourTest : public QObject {
    Q_OBJECT

    static QString focused() { return QApplication::focusWidget() ? QApplication::focusWidget()->objectName() : QString(); }
    static void pressEnter() { QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return); }

    // Rests the pointer on the first place where the widget paints these words, and returns the tooltip.
    static QString tipOn(QWidget* widget, const QString& words) {
        std::optional<QPoint> point;
        auto* canvas = qobject_cast<console::timeline::TimelineCanvas*>(widget);
        const auto paint = [&](QPainter& painter) {
            canvas ? canvas->paintVisible(painter, console::theme::tokensOf(canvas)) : widget->render(&painter);
        };
        console::widgets::recordText(widget->size(), paint, [&](const QPaintEngine& engine, const QPointF& at, const QTextItem& run) {
            const qsizetype index = run.text().indexOf(words);
            const qreal before = QFontMetricsF(run.font()).horizontalAdvance(run.text().left(index));
            if (index >= 0 && !point) point = engine.painter()->deviceTransform().map(at + QPointF(before + 6, -4)).toPoint();
        });
        if (!point || !widget->rect().contains(*point)) return "not shown";
        QWidget* target = widget->childAt(*point) ? widget->childAt(*point) : widget;
        QHelpEvent help(QEvent::ToolTip, target->mapFrom(widget, *point), widget->mapToGlobal(*point));
        QApplication::sendEvent(target, &help);
        return QToolTip::text();
    }

  private slots:
    void all_banks_fit_a_small_window_and_terms_explain_themselves() {
        using console::shell::GlossaryTips;
        tests::ConsoleUnderTest console(true, console::theme::ThemeChoice::Light, {1280, 690});  // without the window's frame
        QVERIFY(console.untilLive() && console.press("story.act"));
        QTRY_COMPARE(console.window().firstRun()->step(), 2);
        const auto tip = [&](const char* widget, const char* words) {
            return tipOn(console.find<QWidget>(widget), QString::fromUtf8(words));
        };
        QTRY_VERIFY(tip("timelineCanvas", "fee").compare("not shown") != 0);  // Only the last line of the last bank has this word.
        for (const char* hidden : {"presumed", "XID", "traced"})
            for (const char* widget : {"timelineCanvas", "storyPage"}) QCOMPARE(tip(widget, hidden), "not shown");
        // On a time axis, one slow disk write can leave no room for a message's label.
        console.find<console::timeline::TimelineCanvas>("timelineCanvas")->setAxisKind(console::timeline::AxisKind::Order);
        QTRY_COMPARE(tip("timelineCanvas", "PREPARE").left(24), "PREPARE: The coordinator");
        QTRY_VERIFY(tip("storyCard", "coordinator").startsWith("Coordinator: The node that collects"));
        QVERIFY(tip("storyCard", "doubt").startsWith("In doubt: "));
        QCOMPARE(GlossaryTips::explanationAt("the catalogue", 9) + GlossaryTips::explanationAt("it ended", 4), QString());
        const auto terms = [] {
            QStringList found;
            for (const auto& entry : GlossaryTips::entries())
                found << (GlossaryTips::explanationAt(entry.translated, 0).endsWith(entry.meaning) ? entry.term
                                                                                                   : "unexplained " + entry.term);
            return found;
        };
        const QStringList english = terms();
        QVERIFY(english.contains("Stepper"));
        QCOMPARE(english.filter("unexplained"), QStringList());
        const auto restore = qScopeGuard([] { console::shell::speak(console::shell::Language::English); });
        console.window().speak(console::shell::Language::Chinese);
        QCOMPARE(terms(), english);
        QTRY_VERIFY(console.find<QWidget>("storyCard") && tip("storyCard", "协调者").startsWith(QString::fromUtf8("协调者：")));
    }

    void nothing_of_the_previous_cluster_survives_a_switch() {
        const tests::EmptyHome home;
        tests::ConsoleUnderTest console(true);
        QVERIFY(console.untilLive() && console.press("story.act"));
        QTRY_COMPARE(console.window().firstRun()->step(), 2);
        console.context().selection->selectAccount(base::NodeId::of("A"), "DE37900000010000471108");
        tests::LiveCluster other;
        auto options = other.options();
        options.name = "Other";
        options.story_accounts = false;
        QVERIFY(other.start(options));
        QVERIFY(tests::chooseFromMenu(console, Qt::Key_F, {"Recent", "Other"}) && tests::opens(console, "Other"));
        QCOMPARE(console.context().selection->account(), QString());
        QTRY_VERIFY(console.feed().notKnown().isEmpty());
        QVERIFY(!console.context().commands->run("story.begin"));
        QStringList texts;
        for (const auto* label : console.window().findChildren<QLabel*>()) texts << label->text();
        for (const auto* table : console.window().findChildren<QTableView*>())
            for (int row = 0; table->model() && row < table->model()->rowCount(); ++row)
                for (int column = 0; column < table->model()->columnCount(); ++column)
                    texts << table->model()->index(row, column).data().toString();
        QCOMPARE(texts.filter(QRegularExpression("Lindholm|INV-2041|2,360")), QStringList());
    }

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
