// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// The Desk without a mouse: Tab, F6, Enter and Ctrl+K reach everything that a click does.
#include <QClipboard>
#include <QFocusFrame>
#include <QListView>
#include <QMenu>
#include <QPointer>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTimer>

#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "feed/text/cause_words.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/theme/style.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;
using base::NodeId;

namespace {

QString focused() {
    const auto* focus = QApplication::focusWidget();
    return focus ? focus->objectName() : QStringLiteral("nothing");
}

// T crashed before deciding, so every branch is in doubt.
base::Xid in_doubt_at_the_desk(tests::ConsoleUnderTest& console, const std::string& reference) {
    if (!console.client().add_fault("crash before force COMMIT at T", "test").ok()) return {};
    const auto paid = console.client().submit(tests::story_payment(reference), std::nullopt, client::Wait::none);
    const auto in_doubt = [](const view::Transaction& t) {
        return !t.branches.empty() && std::ranges::all_of(t.branches, [](const auto& branch) { return branch.in_doubt(); });
    };
    if (!paid.ok() || !console.until(paid->xid, in_doubt)) return {};
    console.context().navigator->openPayment(QStringLiteral("desk"), paid->xid);
    return paid->xid;
}

// Ana requests a forced outcome, and another user is at this console.
bool ask_for_a_second_person(tests::ConsoleUnderTest& console, const base::Xid& xid) {
    const view::UserChange second{view::UserChange::Change::second, {}, {10000, base::Currency::of("EUR")}, "Ana Ruiz", "", "once"};
    if (!console.client().change_users(second).ok()) return false;
    console.context().session->setPerson(QStringLiteral("Ben Roth"), console::feed::Role::Owner);
    client::OrderRequest force;
    force.xid = xid;
    force.action = client::Action::force_rollback;
    force.branch = NodeId::of("A");
    force.actor = "Ana Ruiz";
    force.reason = "the customer waits";
    force.idempotency_key = "ask";
    return !console.client().order(force).ok() && console.until(xid, [](const view::Transaction& t) { return t.to_approve(); });
}

void press(Qt::Key key) { QTest::keyClick(QApplication::focusWidget(), key); }

// Presses Ctrl+K, types the words and presses Enter. Returns false if that would run nothing.
bool run_from_the_palette(tests::ConsoleUnderTest& console, const QString& words) {
    console.keys(Qt::Key_K, Qt::ControlModifier);
    auto* query = QApplication::focusWidget();
    if (focused() != QStringLiteral("palette.query")) return false;
    QTest::keyClicks(query, words);
    const bool chosen = query->parentWidget()->findChild<QListView*>()->currentIndex().isValid();
    press(chosen ? Qt::Key_Return : Qt::Key_Escape);
    return chosen;
}

// Presses Tab until that widget has the focus. Returns false if it never does.
bool tab_to(const char* name) {
    for (int steps = 0; steps < 200 && focused() != QLatin1String(name); ++steps) press(Qt::Key_Tab);
    return focused() == QLatin1String(name);
}

// Whether a dialog of that name is open and has the keyboard focus.
bool in_dialog(const char* name) {
    return QTest::qWaitFor(
        [name] { return QApplication::focusWidget() && QApplication::focusWidget()->window()->objectName() == QLatin1String(name); },
        tests::wait_limit_ms);
}

// T has decided, but B does not receive the decisions, so any selection can be resolved safely.
bool several_undelivered(tests::ConsoleUnderTest& console, int count) {
    if (!console.client().add_fault("drop COMMIT from T to B always", "test").ok()) return false;
    for (int i = 0; i < count; ++i)
        if (!console.client().submit(tests::story_payment("MANY-" + std::to_string(i)), std::nullopt, client::Wait::decided).ok())
            return false;
    return QTest::qWaitFor(
        [&] { return console.feed().newest().counters(console.feed().liveHlc()).stuck == static_cast<std::uint64_t>(count); },
        tests::wait_limit_ms);
}

// Whether the widget visibly indicates that it has the focus.
bool shows_its_focus(QWidget& window, QWidget& widget) {
    const auto drawn = [&] {
        return window.grab(QRect(widget.mapTo(&window, QPoint(0, 0)), widget.size()).adjusted(-4, -4, 4, 4)).toImage();
    };
    const QImage with = drawn();
    widget.clearFocus();
    if (auto* focusFrame = window.findChild<QFocusFrame*>()) focusFrame->setWidget(nullptr);
    const QImage without = drawn();
    widget.setFocus(Qt::TabFocusReason);
    return with != without;
}

// The widgets that Tab visits in one full cycle.
QStringList round_by_tab() {
    QStringList passed;
    const QPointer<QWidget> begin = QApplication::focusWidget();
    do {
        press(Qt::Key_Tab);
        passed << focused();
    } while (QApplication::focusWidget() != begin && passed.size() < 200);
    return passed;
}

}  // namespace

class ShellKeysTest : public QObject {
    Q_OBJECT
  private slots:
    void cleanupTestCase() { QSettings().clear(); }  // so that the next test's Desk lists all payments

    void tab_and_f6_reach_a_request_and_a_forced_outcome() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto xid = in_doubt_at_the_desk(console, "KEYS-1");
        QVERIFY(!xid.empty());
        QVERIFY(!run_from_the_palette(console, QStringLiteral("approve")));
        const auto why = console.context().commands->find(QStringLiteral("request.approve"));
        QVERIFY(why);
        QCOMPARE(why->whyNot(), QStringLiteral("it has no pending approval request"));
        QString menu;
        QTimer popup;  // opening the popup blocks the caller
        connect(&popup, &QTimer::timeout, this, [&] {
            if (auto* open = QApplication::activePopupWidget()) menu = open->objectName(), open->close();
        });
        popup.start(10);
        QVERIFY(run_from_the_palette(console, QStringLiteral("force")));
        QTRY_COMPARE(menu, QStringLiteral("forceMenu"));
        popup.stop();

        QVERIFY(ask_for_a_second_person(console, xid));
        QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("approve")));

        // The main button is never a forced outcome, but the step that forces nothing. The focus starts on the pending approval, which asks
        // for confirmation first.
        const auto main_buttons = [&] {
            QStringList names;
            for (const auto* button : console.find<QWidget>(QStringLiteral("advicePane"))->findChildren<QPushButton*>())
                if (button->isVisible() && console::theme::buttonKind(button) == console::theme::ButtonKind::Primary)
                    names << button->objectName();
            return names;
        };
        QTRY_COMPARE(main_buttons().size(), 1);
        const QString first = main_buttons().front();
        QVERIFY2(first.startsWith(QStringLiteral("act.")), qPrintable(first));
        console.keys(Qt::Key_F6, {});
        QCOMPARE(focused(), QStringLiteral("approve"));

        const QStringList passed = round_by_tab();
        const auto at = [&](const char* name) { return passed.indexOf(QLatin1String(name)); };
        QVERIFY2(at("decline") == 0 && passed.indexOf(first) > 0 && at("copyCustomer") > passed.indexOf(first) &&
                     at("forceLink") > at("copyCustomer") && passed.last() == QLatin1String("approve"),
                 qPrintable(passed.join(u' ')));

        console.go(1);
        for (const auto& [words, act] : {std::pair{"approve", "Approve"}, {"decline", "Decline"}}) {
            QVERIFY(run_from_the_palette(console, QLatin1String(words)));
            auto* confirm = console.find<QPushButton>(QStringLiteral("answerConfirm"));
            QVERIFY(confirm);
            QCOMPARE(confirm->text(), QLatin1String(act));
            if (words == std::string("decline")) break;
            QTest::keyClick(confirm->window(), Qt::Key_Escape);
            QTRY_VERIFY(!console.find<QPushButton>(QStringLiteral("answerConfirm")));
        }
        // Once the request is answered, its buttons disappear, and Enter does not press the next step instead.
        console.find<QPushButton>(QStringLiteral("decline"))->setFocus();
        QVERIFY(console.type(QStringLiteral("answerReason"), QStringLiteral("not yet")));
        QVERIFY(console.press(QStringLiteral("answerConfirm")));
        QTRY_VERIFY(!console.find<QPushButton>(QStringLiteral("decline")));
        QVERIFY(console.window().focusWidget());
        QVERIFY(!console.window().focusWidget()->objectName().startsWith(QStringLiteral("act.")));
    }

    // From the list of payments to the forced outcome by keyboard alone. Accidental key presses do nothing.
    void an_outcome_is_forced_without_a_mouse() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto xid = in_doubt_at_the_desk(console, "KEYS-6");
        QVERIFY(!xid.empty());
        QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("forceLink")));
        console.find<QWidget>(QStringLiteral("queueTable"))->setFocus(Qt::TabFocusReason);
        QVERIFY(tab_to("forceLink"));
        QTimer chooses;  // opening the menu blocks the caller
        connect(&chooses, &QTimer::timeout, this, [] {
            auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
            if (!menu) return;
            while (!menu->activeAction() || menu->activeAction()->objectName() != QStringLiteral("force.rollback.A"))
                QTest::keyClick(menu, Qt::Key_Down);
            QTest::keyClick(menu, Qt::Key_Return);
        });
        chooses.start(20);
        press(Qt::Key_Return);
        chooses.stop();
        QVERIFY(in_dialog("forceDialog"));
        QCOMPARE(focused(), QStringLiteral("forceReason"));  // otherwise the first space would press the close button
        QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("the coordinator is lost"));
        const QSignalSpy sent(console.context().executor, &console::feed::Executor::started);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return, Qt::ControlModifier);  // too early
        QVERIFY(tab_to("forceAmount"));
        QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("120.00"));
        QVERIFY(tab_to("rollbackChoice"));
        for (int i = 0; i < 2; ++i) press(Qt::Key_Down);
        auto* act = console.find<QPushButton>(QStringLiteral("forceConfirm"));
        QTRY_VERIFY(act->isEnabled());
        QVERIFY(tab_to("forceConfirm"));
        for (const auto key : {Qt::Key_Return, Qt::Key_Enter, Qt::Key_Space}) press(key);
        QVERIFY(tests::drain(*console.context().executor));
        QCOMPARE(sent.size(), 0);
        QVERIFY(console.find<QWidget>(QStringLiteral("forceDialog")) &&
                console.feed().newest().find(xid)->branch(NodeId::of("A"))->in_doubt());
        QString said;
        for (const auto* label : act->window()->findChildren<QLabel*>()) said += label->text();
        QVERIFY2(said.contains(QStringLiteral("Ctrl+Enter")), qPrintable(said));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return, Qt::ControlModifier);
        QVERIFY(console.until(
            xid, [](const view::Transaction& t) { return t.branch(NodeId::of("A"))->heuristic == events::Heuristic::rollback; }));
        QTRY_VERIFY(!console.find<QWidget>(QStringLiteral("forceDialog")));
    }

    void a_request_is_approved_without_a_mouse() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto xid = in_doubt_at_the_desk(console, "KEYS-7");
        QVERIFY(!xid.empty() && ask_for_a_second_person(console, xid));
        QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("approve")));
        console.keys(Qt::Key_F6, {});
        QVERIFY(tab_to("approve"));
        press(Qt::Key_Return);
        QVERIFY(in_dialog("answerDialog"));
        QVERIFY(tab_to("answerReason"));
        QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("I have called her"));
        const QSignalSpy sent(console.context().executor, &console::feed::Executor::started);
        press(Qt::Key_Return);  // moves on
        QVERIFY(tab_to("answerConfirm"));
        for (const auto key : {Qt::Key_Return, Qt::Key_Enter, Qt::Key_Space}) press(key);
        QVERIFY(tests::drain(*console.context().executor));
        QCOMPARE(sent.size(), 0);
        QVERIFY(console.feed().newest().find(xid)->to_approve());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return, Qt::ControlModifier);
        QVERIFY(console.until(
            xid, [](const view::Transaction& t) { return t.branch(NodeId::of("A"))->heuristic == events::Heuristic::rollback; }));
        QCOMPARE(console.feed().newest().find(xid)->request->ended_by, std::string("Ben Roth"));
    }

    void enter_leads_from_one_step_to_the_next() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        for (const char* rule : {"drop PREPARE from T to C always", "crash after receive YES at T"})
            QVERIFY(console.client().add_fault(rule, "test").ok());
        const auto paid = console.client().submit(tests::story_payment("KEYS-8"), std::nullopt, client::Wait::none);
        QVERIFY(paid.ok());
        QVERIFY(console.until(paid->xid, [](const view::Transaction& t) { return t.stuck(t.last_hlc + 3'000'000'000); }));
        console.context().navigator->openPayment(QStringLiteral("desk"), paid->xid);
        const auto button = [&](const char* name) { return console.find<QPushButton>(QLatin1String(name)); };
        // While another vote is under way the button names that branch. If the crash has lost its PREPARE, it stays so.
        (void)QTest::qWaitFor([&] { return button("act.6") && button("act.6")->text().contains(QStringLiteral("Ask C")); }, 5'000);
        QTRY_VERIFY_WITH_TIMEOUT(button("act.6") && button("act.6")->isEnabled(), 10'000);  // ask C to refuse
        button("act.6")->setFocus(Qt::TabFocusReason);
        press(Qt::Key_Return);
        QTRY_COMPARE(focused(), QStringLiteral("refuseReason"));
        QVERIFY(tab_to("rollbackChoice"));
        for (int i = 0; i < 2; ++i) press(Qt::Key_Down);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return, Qt::ControlModifier);
        QTRY_VERIFY_WITH_TIMEOUT(!QApplication::activeModalWidget(), 10'000);
        console.window().activateWindow();                                      // There is no window manager to do so.
        QTRY_COMPARE_WITH_TIMEOUT(focused(), QStringLiteral("act.4"), 10'000);  // deliver the decision that the refusal proves
        const auto* focusFrame = console.window().findChild<QFocusFrame*>();
        QVERIFY(focusFrame && focusFrame->isVisible() && focusFrame->widget() == button("act.4"));
        press(Qt::Key_Return);
        QVERIFY(console.until(paid->xid, [](const view::Transaction& t) {
            return std::ranges::none_of(t.branches, [](const auto& branch) { return branch.in_doubt(); });
        }));
        QTRY_VERIFY(focused() != QStringLiteral("act.4"));
        QVERIFY2(focused() != QStringLiteral("copyCustomer"), "the next Enter would copy something");
    }

    void clearing_a_cause_leaves_the_focus_on_the_desk() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("hold COMMIT from T to B always", "test").ok());
        const auto paid = console.client().submit(tests::story_payment("KEYS-9"), std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok() &&
                console.until(paid->xid, [&](const view::Transaction& t) { return t.long_in_doubt(console.feed().liveHlc()); }));
        console.go(2);
        QTRY_VERIFY(!console.feed().causes().empty());
        QPointer<QWidget> cause;
        QTRY_VERIFY(cause = console.find<QWidget>(QStringLiteral("deskCause.") + console::feed::keyOf(console.feed().causes().front())));
        cause->setFocus(Qt::TabFocusReason);
        QVERIFY(console.context().commands->run(QStringLiteral("fault.clear")));
        QTRY_VERIFY_WITH_TIMEOUT(!cause, 10'000);
        QCOMPARE(focused(), QStringLiteral("queueTable"));
    }

    // With several payments selected, a shortcut must not act on an arbitrary one of them.
    void payment_shortcuts_apply_to_the_whole_selection() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive() && several_undelivered(console, 3));
        console.go(2);
        QVERIFY(run_from_the_palette(console, QStringLiteral("select all payments")));
        QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("manyAct.0")));
        console.keys(Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
        const QString copied = QApplication::clipboard()->text();
        for (const char* reference : {"MANY-0", "MANY-1", "MANY-2"})
            QVERIFY2(copied.contains(QLatin1String(reference)), qPrintable(copied));
        auto& commands = *console.context().commands;
        for (const char* one : {"payment.force", "payment.informed", "payment.retry", "payment.rollback", "copy.ticket"})
            QVERIFY2(!commands.find(QLatin1String(one))->whyNot().isEmpty(), one);
        QVERIFY(commands.run(QStringLiteral("payment.note")));
        QTRY_VERIFY(console.find<QDialog>(QStringLiteral("manyWhy")));
        console.find<QDialog>(QStringLiteral("manyWhy"))->reject();
        console.keys(Qt::Key_K, Qt::ControlModifier | Qt::ShiftModifier);
        const auto mine = [&] {
            std::size_t count = 0;
            for (const auto& xid : console.feed().newest().open_transactions())
                if (const auto payment = console.feed().newest().find(xid);
                    payment && payment->claimed_by == console.context().session->actor())
                    ++count;
            return count;
        };
        QTRY_COMPARE(mine(), std::size_t{3});
        console.context().navigator->openPayment(QStringLiteral("desk"), console.context().selection->xid());
        QTRY_VERIFY(commands.find(QStringLiteral("payment.note"))->whyNot().isEmpty());
    }

    // In the pane of a selection, Tab visits every control in reading order.
    void tab_reaches_every_bulk_action() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive() && several_undelivered(console, 3));
        console.go(2);
        QVERIFY(run_from_the_palette(console, QStringLiteral("select all payments")));
        QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("manyAct.0")));
        console.find<QPushButton>(QStringLiteral("manyClaim"))->click();
        QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("manyRelease")) && console.find<QWidget>(QStringLiteral("manyResults")));
        QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("manyAct.0"))->isEnabled());
        auto* pane = console.find<QWidget>(QStringLiteral("manyPane"));
        console.keys(Qt::Key_F6, {});
        QCOMPARE(focused(), QStringLiteral("manyAct.0"));
        QStringList passed = round_by_tab();
        passed.removeIf([pane](const QString& name) { return name.isEmpty() || !pane->findChild<QWidget*>(name); });
        QCOMPARE(passed, (QStringList{"manyCommit", "manyRelease", "manyClaim", "manyNote", "manyVerdicts", "manyResults", "manyAct.0"}));
        QStringList unseen;
        for (const QString& name : std::as_const(passed)) {
            auto* widget = pane->findChild<QWidget*>(name);
            widget->setFocus(Qt::TabFocusReason);
            if (!shows_its_focus(console.window(), *widget)) unseen << name;
        }
        QVERIFY2(unseen.isEmpty(), qPrintable(unseen.join(u' ')));
        for (auto* control : pane->findChildren<QAbstractButton*>())
            if (control->isVisible() && control->isEnabled() && (control->focusPolicy() & Qt::TabFocus))
                QVERIFY2(passed.contains(control->objectName()), qPrintable(control->objectName()));
    }

    // Tab moves from a payment's tabs to the content below them, not to a button in the next pane.
    void tab_visits_the_parts_of_a_payment_in_reading_order() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(!in_doubt_at_the_desk(console, "KEYS-10").empty());
        QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("act.2")));
        auto* page = console.find<console::widgets::SegmentedControl>(QStringLiteral("caseTab"));
        for (const auto& [tab, control, table] : {std::tuple{1, "readAgain", "evidenceTable"}, {0, "historyEvents", "historyTable"}}) {
            page->setCurrentIndex(tab);
            page->setFocus(Qt::TabFocusReason);
            for (const char* next : {control, table}) {
                press(Qt::Key_Tab);
                QCOMPARE(focused(), QLatin1String(next));
            }
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab, Qt::ShiftModifier);
            QCOMPARE(focused(), QLatin1String(control));
        }
        // From pane to pane, and from line to line within each.
        page->setFocus(Qt::TabFocusReason);
        QStringList panes;
        QWidget *pane = nullptr, *before = nullptr;
        const QPointer<QWidget> begin = page;
        do {
            press(Qt::Key_Tab);
            auto* now = QApplication::focusWidget();
            QWidget* in = nullptr;
            for (const char* name : {"queuesPane", "casePane", "advicePane"})
                if (auto* one = console.find<QWidget>(QLatin1String(name)); one->isAncestorOf(now)) in = one;
            const auto top = [](QWidget* one) { return one->mapToGlobal(QPoint(0, 0)).y(); };
            if (in && in == pane && now != begin)
                QVERIFY2(top(now) + now->height() > top(before),
                         qPrintable(before->objectName() + QStringLiteral(" comes before ") + now->objectName()));
            if (in != pane && in) panes << in->objectName();
            pane = in;
            before = now;
        } while (QApplication::focusWidget() != begin && panes.size() < 10);
        QCOMPARE(panes, (QStringList{"casePane", "advicePane", "queuesPane", "casePane"}));
    }

    void enter_presses_the_buttons_of_a_report() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto paid = console.client().submit(tests::story_payment("KEYS-4"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok() && console.until(paid->xid, [](const view::Transaction& t) { return !t.open(); }));
        console.context().navigator->report(paid->xid);
        QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("reportCopy")));
        auto* copy = console.find<QPushButton>(QStringLiteral("reportCopy"));
        QTRY_VERIFY(copy->isEnabled());
        copy->setFocus(Qt::TabFocusReason);
        QSignalSpy copied(copy, &QPushButton::clicked);
        for (const auto key : {Qt::Key_Return, Qt::Key_Enter, Qt::Key_Space}) QTest::keyClick(copy, key);
        QCOMPARE(copied.count(), 3);
        auto* close = console.find<QPushButton>(QStringLiteral("reportClose"));
        close->setFocus(Qt::TabFocusReason);
        QTest::keyClick(close, Qt::Key_Return);
        QTRY_VERIFY(!console.find<QWidget>(QStringLiteral("reportWindow")));
        console.context().navigator->report(paid->xid);
        auto* window = console.find<QWidget>(QStringLiteral("reportWindow"));
        QVERIFY(window && QTest::qWaitForWindowActive(window));
        QTest::keyClick(window, Qt::Key_Escape);
        QTRY_VERIFY(!console.find<QWidget>(QStringLiteral("reportWindow")));
    }

    void the_palette_opens_the_lists_of_the_desk_and_the_history() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(!run_from_the_palette(console, QStringLiteral("history of this")));
        QVERIFY(!in_doubt_at_the_desk(console, "KEYS-5").empty());
        auto* whose = console.find<console::widgets::SegmentedControl>(QStringLiteral("deskWhose"));
        QVERIFY(whose);
        for (const auto& [words, index] : {std::pair{"mine", 1}, {"unclaimed", 2}}) {
            console.go(1);
            QVERIFY(run_from_the_palette(console, QLatin1String(words)));
            QTRY_VERIFY(whose->isVisible());
            QCOMPARE(whose->currentIndex(), index);
        }
        console.go(1);
        QVERIFY(run_from_the_palette(console, QStringLiteral("history")));
        QCOMPARE(focused(), QStringLiteral("historyTable"));
    }

    void f6_shows_where_it_goes_after_the_palette() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(!in_doubt_at_the_desk(console, "KEYS-3").empty());
        QPointer<QPushButton> step;
        QTRY_VERIFY(step = console.find<QPushButton>(QStringLiteral("act.2")));
        const auto from_the_step = [&] { step->setFocus(Qt::TabFocusReason); };
        const auto from_nowhere = [&] { QApplication::focusWidget()->clearFocus(); };
        const auto from_the_list = [&] { console.find<QWidget>(QStringLiteral("queueTable"))->setFocus(Qt::MouseFocusReason); };
        auto* page = console.find<console::widgets::SegmentedControl>(QStringLiteral("caseTab"));
        const std::initializer_list<std::pair<std::function<void()>, QWidget*>> alternatives{
            {from_the_step, page}, {from_nowhere, step}, {from_the_list, step}};
        for (const auto& [from, to] : alternatives) {
            from();
            console.keys(Qt::Key_K, Qt::ControlModifier);
            press(Qt::Key_Escape);
            console.keys(Qt::Key_F6, {});
            QCOMPARE(focused(), to->objectName());
            const auto* focusFrame = console.window().findChild<QFocusFrame*>();
            QVERIFY(focusFrame && focusFrame->isVisible() && focusFrame->widget() == to);
        }
        // The cycle continues whatever else is pressed in between.
        for (const char* next : {"caseTab", "historyTable", "queueTable", "act.2", "caseTab", "historyTable", "queueTable", "act.2"}) {
            console.keys(Qt::Key_F6, {});
            QCOMPARE(focused(), QLatin1String(next));
            press(Qt::Key_Shift);
            if (focused() != QLatin1String("queueTable") && focused() != QLatin1String("caseTab")) press(Qt::Key_Down);
        }
        step->setFocus();
        QSignalSpy pressed(step, &QPushButton::clicked);
        press(Qt::Key_Return);
        QCOMPARE(pressed.count(), 1);
    }
};

INDOUBT_TEST(ShellKeysTest);
#include "shell_keys_test.moc"
