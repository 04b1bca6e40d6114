// SPDX-License-Identifier: GPL-3.0-or-later
// After a click on the Desk, the causes and the advice show the current state, although the pointer is still over them.
#include <QApplication>
#include <QDateTime>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QScopeGuard>
#include <QScrollArea>
#include <QScrollBar>
#include <QSettings>
#include <QSignalSpy>
#include <QTimer>
#include <QtTest>
#include <algorithm>

#include "client/fake_cluster.h"
#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "console/support/barriers.h"
#include "feed/text/cause_words.h"
#include "places/desk/advice_pane.h"
#include "places/desk/desk_place.h"
#include "places/desk/force_dialog.h"
#include "places/watch/causes_pane.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/labels.h"
#include "view/script.h"

namespace indoubt::tests {

using namespace console;

class DeskPressedTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t second = 1'000'000'000;

    // T goes down before C receives a COMMIT. By the time T restarts, C is down.
    struct Restarted {
        Restarted() {
            all.executor->setClient(std::make_shared<FakeCluster>());
            s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
            s.start();
            const auto decided = s.payment("INV-1");
            s.all_yes(s.xid(1), decided);
            s.decide_commit(s.xid(1));
            for (const auto node : {s.A, s.B}) s.take_commit(s.xid(1), decided, node, s.send_decision(s.xid(1), node, MessageKind::commit));
            s.crash(s.T);
            s.wait_ns(3 * second);
            tell();
            desk = std::make_unique<desk::DeskPlace>(all.context());
            desk->resize(1368, 828);
            desk->show();
            desk->activate();
            box = desk->findChild<QWidget*>(QStringLiteral("deskCauses"));
            box->setAttribute(Qt::WA_UnderMouse);
        }
        ~Restarted() { all.executor->setClient(nullptr); }
        void tell() { all.show(Trace{std::exchange(s.log, {}), {}, 0}); }
        void goOn() {
            s.restart(s.T);
            s.crash(s.C);
            s.wait_ns(3 * second);
            tell();
            look();
        }
        void look() const {
            emit all.feed->secondPassed();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            QCoreApplication::processEvents();
        }
        // The visible row of that cause; null if it has none.
        QAbstractButton* row(const char* cause) const {
            for (auto* one : box->findChildren<widgets::CountRow*>())
                if (one->isVisible() && one->objectName().contains(QLatin1String(cause))) return one;
            return nullptr;
        }
        Script s{false};
        Surroundings all;
        std::unique_ptr<desk::DeskPlace> desk;
        QWidget* box = nullptr;
    };

  private slots:
    void initTestCase() {
        theme::Theme::install(*qApp, theme::ThemeChoice::Light);
        widgets::handRestMs() = 600'000;  // the pointer never counts as idle
    }
    void cleanupTestCase() { widgets::handRestMs() = 3000; }
    void init() { QSettings().clear(); }

    void an_ended_cause_keeps_its_row_under_the_pointer_and_then_yields_to_the_current_one() {
        Restarted at;
        QVERIFY(at.row("node-down.T"));
        const QString before = at.row("node-down.T")->text();
        at.goOn();
        QVERIFY(at.row("node-down.T") && !at.row("node-down.C"));
        QVERIFY2(at.row("node-down.T")->text() != before, qPrintable(before));
        QCOMPARE(at.row("queue.0")->accessibleName(), QStringLiteral("Stuck: 1"));  // It does not say that nothing waits.
        at.box->setAttribute(Qt::WA_UnderMouse, false);
        at.look();
        QVERIFY(at.row("node-down.C") && !at.row("node-down.T"));
    }

    // If C's card replaces T's while the pointer rests on "Restart T", the click must not restart C.
    void a_click_never_triggers_an_unintended_action() {
        widgets::handRestMs() = 0;  // the pointer has been idle for a long time
        const auto back = qScopeGuard([] {
            widgets::handRestMs() = 600'000;
            QCursor::setPos(-100, -100);
        });
        Restarted at;
        watch::CausesPane pane(at.all.context(), nullptr);
        pane.resize(340, 600);
        pane.show();
        at.desk->hide();
        at.look();
        const auto button = [&](const char* text) -> QPushButton* {
            for (auto* one : pane.findChildren<QPushButton*>())
                if (one->isVisible() && one->text() == QLatin1String(text)) return one;
            return nullptr;
        };
        QVERIFY(button("Restart T"));
        const QPoint aim = button("Restart T")->mapToGlobal(button("Restart T")->rect().center());
        QCursor::setPos(aim);
        QSignalSpy ordered(at.all.navigator.get(), &feed::Navigator::remedyRequested);
        QSignalSpy said(at.all.navigator.get(), &feed::Navigator::noticeRequested);
        at.look();
        QTest::mouseClick(button("Restart T"), Qt::LeftButton);
        QCOMPARE(ordered.size(), 1);  // the intended action
        ordered.clear();

        at.goOn();
        QTest::qWait(700);
        at.look();
        QPushButton* other = button("Restart C");
        QVERIFY(other);
        const QPoint there = other->mapFromGlobal(aim + QPoint(1, 0));  // slight pointer jitter
        QVERIFY(other->rect().contains(there));
        QTest::mouseClick(other, Qt::LeftButton, {}, there);
        QTest::mouseDClick(other, Qt::LeftButton, {}, there);
        QTest::mouseRelease(other, Qt::LeftButton, {}, there);
        QCOMPARE(ordered.size(), 0);
        QVERIFY(!said.isEmpty() && said.last().at(0).toString().startsWith(QStringLiteral("Click ignored")));
        QTest::mouseClick(other, Qt::LeftButton, {}, there);  // this click is intentional
        QCOMPARE(ordered.size(), 1);
        QCOMPARE(ordered.first().at(0).toString(), QStringLiteral("node.restart.C"));
    }

    // B repeatedly misses COMMIT, and C is down. The payments that waited for B are resolved, and one waits for C.
    void resolved_payments_do_not_hide_those_with_another_cause() {
        Script s{false};
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000 - 20 * second;
        s.start();
        const auto decide = [&s](std::uint64_t number, base::NodeId missing) {
            const auto pay = s.payment("INV-" + std::to_string(number));
            s.all_yes(s.xid(number), pay);
            s.decide_commit(s.xid(number));
            for (const auto node : {s.A, s.B, s.C})
                if (node != missing) s.take_commit(s.xid(number), pay, node, s.send_decision(s.xid(number), node, MessageKind::commit));
        };
        const auto tellB = [&s](std::uint64_t number) {
            s.take_commit(s.xid(number), s.payment("INV-" + std::to_string(number)), s.B,
                          s.send_decision(s.xid(number), s.B, MessageKind::commit));
        };
        decide(1, s.B);
        s.wait_ns(4 * second);
        s.sync(s.A);
        tellB(1);
        s.wait_ns(second);
        for (const std::uint64_t number : {2, 3, 4}) decide(number, s.B);
        decide(5, s.C);
        s.crash(s.C);
        s.wait_ns(4 * second);
        s.sync(s.A);
        Surroundings all;
        all.feed->setWallClock([&s] { return s.now; });
        const auto tell = [&] { all.show(Trace{std::exchange(s.log, {}), {}, 0}); };
        tell();
        desk::DeskPlace desk(all.context());
        desk.resize(1368, 828);
        desk.show();
        desk.activate();
        const auto text = [&](const char* name) { return desk.findChild<widgets::TextLabel*>(QLatin1String(name))->text(); };
        const auto look = [&] {
            tell();
            emit all.feed->secondPassed();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            QCoreApplication::processEvents();
        };
        const auto causes = all.feed->causes();
        const auto ofB = std::find_if(causes.begin(), causes.end(), [&](const auto& cause) { return cause.node == s.B; });
        QVERIFY(ofB != causes.end());
        all.context().navigator->openCause(feed::keyOf(*ofB));
        QTRY_COMPARE(text("manyTitle"), QStringLiteral("3 payments"));
        // A resolved payment keeps its row while it is selected, but "All" does not include it.
        all.selection->selectPayment(s.xid(2));
        tellB(2);
        s.wait_ns(second / 10);
        look();
        auto* every = desk.findChild<QPushButton*>(QStringLiteral("deskAll"));
        QTRY_VERIFY(every->isEnabled());
        every->click();
        QTRY_COMPARE(text("manyTitle"), QStringLiteral("2 payments"));
        all.context().navigator->openCause(feed::keyOf(*ofB));
        for (const std::uint64_t number : {3, 4}) tellB(number);
        s.wait_ns(second / 10);
        look();
        QTRY_VERIFY2((look(), text("manyAdvice").contains(QStringLiteral("All have finished"))), qPrintable(text("manyAdvice")));
        QVERIFY2(text("manyAdvice").contains(QStringLiteral("Other payments are still waiting")), qPrintable(text("manyAdvice")));
        const auto rows = desk.findChildren<QWidget*>(QRegularExpression(QStringLiteral("^deskCause\\.node-down\\.C")));
        QVERIFY(rows.size() == 1 && rows.front()->isVisible());
    }

    // The link is at the bottom of the advice, so the verdict at the top must be scrolled back into view.
    void the_advice_scrolls_to_the_top_after_a_force() {
        auto made = undetermined();
        Surroundings all;
        all.executor->setClient(std::make_shared<FakeCluster>());
        const auto gone = qScopeGuard([&] { all.executor->setClient(nullptr); });
        all.show({made->takeEvents(), made->xid(), 0});
        desk::AdvicePane pane(all.context(), nullptr);
        pane.resize(260, 400);
        pane.show();
        auto* bar = pane.findChild<QScrollArea*>()->verticalScrollBar();
        QTRY_VERIFY(bar->maximum() > 0);
        bar->setValue(bar->maximum());
        QTimer::singleShot(0, &pane, [] {
            auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
            for (auto* entry : menu ? menu->actions() : QList<QAction*>())
                if (entry->objectName() == QLatin1String("force.rollback.A")) entry->trigger();
            if (menu) menu->close();
        });
        auto* link = pane.findChild<QPushButton*>(QStringLiteral("forceLink"));
        link->setFocus();
        link->click();
        auto* dialog = pane.findChild<desk::ForceDialog*>();
        QVERIFY(dialog);
        // nothing is left to force, so the link is disabled
        for (const char* node : {"A", "B", "C"}) made->order(node, DeskCase::Order::ForceRollback);
        all.show({made->takeEvents(), made->xid(), 0});
        emit dialog->carriedOut();
        dialog->close();
        QVERIFY(!link->isEnabled());
        QVERIFY(tests::drain(*all.executor));
        QCOMPARE(bar->value(), 0);
    }

    void the_advice_scrolls_to_the_top_for_another_payment() {
        auto made = undetermined();
        const base::Xid first = made->xid();
        made->restart("T");
        made->passMs(3000);
        made->fault("T", "crash before force COMMIT at T");
        made->pay("INV-2043");
        made->passMs(3000);
        Surroundings all;
        all.show({made->takeEvents(), first, 0});
        desk::AdvicePane pane(all.context(), nullptr);
        pane.resize(260, 200);
        pane.show();
        auto* bar = pane.findChild<QScrollArea*>()->verticalScrollBar();
        QTRY_VERIFY(bar->maximum() > 0);
        bar->setValue(bar->maximum());
        all.selection->selectPayment(made->xid());
        QCOMPARE(bar->value(), 0);
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskPressedTest;
INDOUBT_TEST(DeskPressedTest);
#include "desk_pressed_test.moc"
