// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// The three stories of the console, through the real window and the real cluster.
#include <QTabBar>
#include <QMenu>
#include <QTimer>

#include "base/demo_accounts.h"
#include "console/support/barriers.h"
#include "console/support/menu_click.h"
#include "console/support/story_support.h"
#include "places/desk/advice_words.h"
#include "places/timeline/timeline_panel.h"
#include "shell/tour/first_run.h"
#include "shell/tour/story.h"
#include "shell/tour/story_page.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/theme/metrics.h"

using namespace indoubt;
using console::desk::Act;

class StoryTest : public QObject {
    Q_OBJECT
    static QString name(Act act) { return QStringLiteral("act.%1").arg(int(act)); }
    static std::size_t inPhase(const view::Transaction& t, view::BranchPhase phase) {
        return static_cast<std::size_t>(std::count_if(t.branches.begin(), t.branches.end(), [phase](const view::Branch& b) { return b.phase == phase; }));
    }
    static QString evidence(tests::ConsoleUnderTest& console) { return console.rows(QStringLiteral("evidenceTable")).join(u'\n'); }
    // The evidence as the Desk shows it: each of these nodes says that.
    static bool says(tests::ConsoleUnderTest& console, const QList<QPair<const char*, const char*>>& wanted) {
        if (auto* tabs = console.find<QTabBar>(QStringLiteral("caseTab")); tabs && tabs->currentIndex() != 1) {
            tabs->setCurrentIndex(1);
            QCoreApplication::processEvents();
        }
        return std::all_of(wanted.begin(), wanted.end(), [&](const auto& one) {
            return console.row(QStringLiteral("evidenceTable"), QLatin1String(one.first) + QStringLiteral(" |")).split(QStringLiteral(" | ")).value(2) == QLatin1String(one.second);
        });
    }
    // What the tour shows: the durable records in its timeline, Mara's line, and the sum.
    static QString tables(tests::ConsoleUnderTest& console) { return console.rows(QStringLiteral("storyMoney")).join(u'\n'); }
    static bool onDisk(tests::ConsoleUnderTest& console, const char* record) {
        const auto model = console.window().firstRun()->page()->panel()->payment()->model();
        return std::ranges::count_if(model->events, [&](const events::Event& event) {
            return event.kind == events::EventKind::durable && event.node != event.xid.coordinator && event.record() && std::string(events::word(*event.record())) == record;
        }) == 3;
    }
    static bool books(tests::ConsoleUnderTest& console, const char* mara, const char* sum) {
        return console.row(QStringLiteral("storyMoney"), QStringLiteral("Mara Lindholm |")).endsWith(QString::fromUtf8(mara)) && console.row(QStringLiteral("storyMoney"), QStringLiteral("Total |")).endsWith(QLatin1String(sum));
    }
    // Whether the page of Mara's account comes to show these amounts. Money then shows its totals and locks.
    static bool balances(tests::ConsoleUnderTest& console, const QString& posted, const QString& held, const QString& available) {
        auto* pages = console.find<QTabBar>(QStringLiteral("moneyPages"));
        pages->setCurrentIndex(0);
        const QString wanted = QStringLiteral("Balance %1 EUR, on hold %2 EUR, available %3 EUR").arg(posted, held, available);
        const auto shown = [&] { return console.click(QStringLiteral("accountsTable"), QStringLiteral("A | DE37")) && console.text(QStringLiteral("customerBalance")) == wanted; };
        const bool equal = QTest::qWaitFor(shown, tests::wait_limit_ms);
        if (!equal) qWarning("%s", qPrintable(console.text(QStringLiteral("customerBalance"))));
        pages->setCurrentIndex(6);
        console.find<QTabBar>(QStringLiteral("moneyLocks"))->setCurrentIndex(1);
        return equal;
    }
    // Money, in front: three locks of that payment with the amounts of its legs, Mara's 120.00 on hold, and the sums agree.
    static bool holds(tests::ConsoleUnderTest& console, const QString& reference, const QString& posted = QStringLiteral("2,480.00"), const QString& available = QStringLiteral("2,360.00")) {
        const auto leg = [&](const char* begins, const char* amount) { return console.row(QStringLiteral("holdsTable"), QLatin1String(begins)).contains(QStringLiteral(" | %1 | %2 | ").arg(reference, QString::fromUtf8(amount))); };
        const auto all = [&] {
            return console.rows(QStringLiteral("holdsTable")).size() == 3 && leg("A | DE37", "−120.00 EUR") && leg("B | LU28", "+119.40 EUR") && leg("C | NL36", "+0.60 EUR") &&
                   console.row(QStringLiteral("sumsTable"), QStringLiteral("EUR |")) == QStringLiteral("EUR | 2,790.75 EUR | 120.00 EUR | 0.00 EUR | 0.00 EUR | balanced");
        };
        if (balances(console, posted, QStringLiteral("120.00"), available) && QTest::qWaitFor(all, tests::wait_limit_ms)) return true;
        for (const char* table : {"holdsTable", "sumsTable"}) qWarning("%s:\n%s", table, qPrintable(console.rows(QLatin1String(table)).join(u'\n')));
        return false;
    }
    static bool nothingHeld(tests::ConsoleUnderTest& console, const QString& posted = QStringLiteral("2,480.00")) {
        const auto none = [&] {
            return console.rows(QStringLiteral("holdsTable")).isEmpty() &&
                   console.row(QStringLiteral("sumsTable"), QStringLiteral("EUR |")) == QStringLiteral("EUR | 2,790.75 EUR | 0.00 EUR | 0.00 EUR | 0.00 EUR | balanced");
        };
        if (balances(console, posted, QStringLiteral("0.00"), posted) && QTest::qWaitFor(none, tests::wait_limit_ms)) return true;
        for (const char* table : {"holdsTable", "sumsTable"}) qWarning("%s:\n%s", table, qPrintable(console.rows(QLatin1String(table)).join(u'\n')));
        return false;
    }

  private slots:
    void the_tour_ignores_other_accounts_of_its_holders() {
        const auto euro = base::Currency::of("EUR");
        view::View view;
        std::uint64_t sequence = 0;
        for (const base::DemoAccount& demo : base::demo_accounts) {
            auto record = std::make_shared<events::Record>();
            record->kind = events::RecordKind::account;
            record->accounts = {{demo.account, demo.holder, euro}, {std::string(demo.node) + "/loan-CAR", demo.holder, euro}};
            events::Event event;
            event.kind = events::EventKind::balance;
            event.node = base::NodeId::of(demo.node);
            event.seq = ++sequence;
            event.payload = events::RecordPtr(record);
            view.fold(event);
        }
        const auto found = console::shell::storyAccounts(view).value_or(console::shell::StoryAccounts{});
        QCOMPARE(found.mara.account, std::string("DE37900000010000471108"));
        QCOMPARE(found.velo.account, std::string("LU289990000000471200"));
        QCOMPARE(found.fees.account, std::string("NL36KSTL0000471300"));
    }
    // Start, pay, three YES and the commit; crash with the decision on disk and untold; three in doubt, money held; restart; commit.
    void first_payment_is_told_step_by_step_and_every_step_is_the_clusters_own() {
        QElapsedTimer clock;
        clock.start();
        tests::ConsoleUnderTest console(true);
        QVERIFY(QTest::qWaitForWindowExposed(&console.window()));
        QVERIFY(console.untilLive());
        qInfo("window with a live cluster after %lld ms", clock.elapsed());
        auto* story = console.window().firstRun();
        QVERIFY(story->active());
        QCOMPARE(story->step(), 1);
        console.shoot(QStringLiteral("story-1-begin"));

        QVERIFY(console.press(QStringLiteral("story.act")));
        QTRY_COMPARE_WITH_TIMEOUT(story->step(), 2, 10000);
        const auto good = story->goodPayment();
        const auto paid = console.feed().newest().find(good);
        QVERIFY(paid != nullptr);
        QCOMPARE(paid->state, view::PaymentState::committed);
        QCOMPARE(paid->branches.size(), std::size_t(3));
        for (const auto& branch : paid->branches) QCOMPARE(branch.vote, events::Vote::yes);
        QTRY_VERIFY2(onDisk(console, "PREPARED") && onDisk(console, "COMMIT") && books(console, "2,480.00 EUR | −120.00 EUR | 2,360.00 EUR", "balanced"), qPrintable(tables(console)));
        console.shoot(QStringLiteral("story-2-three-yes"));

        QVERIFY(console.press(QStringLiteral("story.act")));
        QCOMPARE(story->step(), 3);
        QVERIFY(console.press(QStringLiteral("story.act")));
        QTRY_COMPARE_WITH_TIMEOUT(story->step(), 4, 15000);
        const auto bad = story->badPayment();
        QVERIFY(console.until(bad, [](const view::Transaction& t) { return inPhase(t, view::BranchPhase::prepared) == 3; }));
        QCOMPARE(console.feed().newest().node(bad.coordinator)->state, view::NodeState::down);
        const auto held = console.feed().newest().find(bad)->held_minor();
        QCOMPARE(held, std::int64_t(12000));
        QTRY_VERIFY2(onDisk(console, "PREPARED") && !onDisk(console, "COMMIT") && books(console, "2,360.00 EUR | 120.00 on hold | 2,360.00 EUR", "on hold"), qPrintable(tables(console)));
        console.shoot(QStringLiteral("story-3-in-doubt"));
        console.go(5);
        QVERIFY(holds(console, QStringLiteral("INV-2042"), QStringLiteral("2,360.00"), QStringLiteral("2,240.00")));
        console.go(3);
        QTRY_VERIFY_WITH_TIMEOUT(console.feed().newest().counters(console.feed().liveHlc()).stuck == 1, 8000);

        // The card and the Desk tell Mara the same.
        auto* right = console.find<QAbstractButton>(QStringLiteral("story.answer2"));
        QVERIFY(right);
        console.go(2);
        console.context().selection->selectPayment(bad);
        auto* told = console.find<QWidget>(QStringLiteral("customerWords"));
        QVERIFY(told);
        QCOMPARE(right->accessibleName(), u'"' + told->property("plain").toString() + u'"');
        QVERIFY2(right->accessibleName().contains(QStringLiteral("do not pay again")), qPrintable(right->accessibleName()));
        console.go(3);

        QVERIFY(console.press(QStringLiteral("story.answer1")));
        QCOMPARE(story->step(), 4);
        QVERIFY(console.press(QStringLiteral("story.answer2")));
        console.shoot(QStringLiteral("story-4-what-to-tell"));
        QVERIFY(console.press(QStringLiteral("story.act")));
        QCOMPARE(story->step(), 5);
        console.go(1);
        QTRY_COMPARE(console.window().places()->current(), QStringLiteral("watch"));
        console.shoot(QStringLiteral("story-4-watch"));
        console.go(3);
        QTRY_COMPARE(console.window().places()->current(), QStringLiteral("story"));

        QVERIFY(console.press(QStringLiteral("story.act")));
        QTRY_COMPARE_WITH_TIMEOUT(story->step(), 6, 15000);
        const auto settled = console.feed().newest().find(bad);
        QCOMPARE(settled->state, view::PaymentState::committed);
        QCOMPARE(inPhase(*settled, view::BranchPhase::committed), std::size_t(3));
        QVERIFY(console.feed().newest().locks().empty());
        QTRY_VERIFY2(onDisk(console, "COMMIT") && books(console, "2,360.00 EUR | −120.00 EUR | 2,240.00 EUR", "balanced"), qPrintable(tables(console)));
        console.shoot(QStringLiteral("story-5-settled"));

        // Told to its end, it waits for nobody.
        const auto other = console.client().submit(tests::story_payment("INV-7003"), std::nullopt, client::Wait::applied);
        QVERIFY(other.ok());
        QVERIFY(console.until(other->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::committed; }));
        console.context().navigator->openPayment(QStringLiteral("timeline"), other->xid);
        QTRY_COMPARE(console.window().places()->current(), QStringLiteral("timeline"));
        QCOMPARE(console.said(), QString());
    }

    void a_payment_that_is_chosen_goes_before_the_story_which_waits() {
        tests::ConsoleUnderTest console(true);
        QVERIFY(console.untilLive());
        auto* places = console.window().places();
        QTRY_COMPARE(places->current(), QStringLiteral("story"));
        const auto reply = console.client().submit(tests::story_payment("INV-7002"), std::nullopt, client::Wait::applied);
        QVERIFY(reply.ok());
        QVERIFY(console.until(reply->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::committed; }));
        console.go(1);
        console.go(3);
        QTRY_COMPARE(places->current(), QStringLiteral("story"));  // nobody chose anything
        console.go(1);
        console.context().selection->selectPayment(reply->xid);
        console.go(3);
        QTRY_COMPARE(places->current(), QStringLiteral("timeline"));
        QVERIFY(console.window().firstRun()->active());
        // That is said beside the rows and not over them.
        QCOMPARE(console.said(), QString());
        const auto* waits = console.find<QWidget>(QStringLiteral("storyWaits"));
        QVERIFY(waits && !QRect(waits->mapTo(&console.window(), QPoint()), waits->size()).intersects({places->mapTo(&console.window(), QPoint()), places->size()}));
        QVERIFY(console.press(QStringLiteral("story.back")));
        QTRY_COMPARE(places->current(), QStringLiteral("story"));
        QVERIFY(!waits->isVisible());
        console.go(1);
        console.go(3);
        QVERIFY(console.context().commands->run(QStringLiteral("story.begin")));
        QTRY_COMPARE(places->current(), QStringLiteral("story"));
        console.context().navigator->openPayment(QStringLiteral("timeline"), reply->xid);
        QTRY_COMPARE(places->current(), QStringLiteral("timeline"));
    }

    // What the bad days show is what two-phase commit suffers from: where payments commit otherwise, these do not, and it is said.
    void a_drill_is_told_by_two_phase_commit_in_every_cluster() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, {1440, 900}, "paxos-commit");
        QVERIFY(console.untilLive());
        QVERIFY(console::shell::storyProtocolRemark(console.feed().view()).contains(QStringLiteral("Paxos Commit")));
        console.context().navigator->run(QStringLiteral("open.lab.faults"));
        auto* presets = console.find<QMenu>(QStringLiteral("faultMenu"));
        QVERIFY2(presets->actions().at(1)->toolTip().contains(QStringLiteral("two-phase commit")), qPrintable(presets->actions().at(1)->toolTip()));
        presets->close();
        QVERIFY(console.context().commands->run(QStringLiteral("drill.stuck")));
        const auto stuck = [&] {
            const auto tx = console.feed().newest().find(console.context().selection->xid());
            return tx && tx->protocol.name == "2pc-pa" && inPhase(*tx, view::BranchPhase::prepared) == 3 && console.feed().newest().node(tx->xid.coordinator)->state == view::NodeState::down;
        };
        QTRY_VERIFY_WITH_TIMEOUT(stuck(), 10000);
    }

    // One vote is held back while the coordinator still collects: the operator aborts there, safely.
    void a_vote_held_back_lets_the_operator_abort_at_the_coordinator() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.chooseOnMap("injectFault", "hold YES from B to T"));
        QTRY_COMPARE(console.faultTags(), QStringList{"YES held"});
        QVERIFY(console.pay(QStringLiteral("INV-2043")));
        QTRY_COMPARE(console.client().faults()->front().held, 1U);
        QVERIFY(tests::passSeconds(console.context(), 2));
        QCOMPARE(console.faultTags(), QStringList{"YES held"});  // It has triggered, but still holds the vote.
        console.go(2);
        QTRY_COMPARE(console.window().places()->current(), QStringLiteral("desk"));
        QTRY_COMPARE(console.text(QStringLiteral("caseReference")), QStringLiteral("INV-2043"));
        QTRY_VERIFY2(says(console, {{"T", "collecting votes"}, {"A", "in doubt"}, {"B", "in doubt"}, {"C", "in doubt"}}), qPrintable(evidence(console)));
        const auto xid = console.context().selection->xid();
        console.shoot(QStringLiteral("abort-1-held-back"));
        console.go(5);
        QVERIFY(holds(console, QStringLiteral("INV-2043")));
        console.go(2);
        QVERIFY(console.press(name(Act::AbortAtCoordinator)));
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("wholeDialog")) != nullptr);
        QVERIFY(!console.find<QWidget>(QStringLiteral("rollBackLink")));  // There is one button for it.
        QVERIFY(console.type(QStringLiteral("wholeReason"), QStringLiteral("customer asked")));
        QVERIFY(console.choose("rollbackChoice", "only the attempt") && console.press(QStringLiteral("wholeConfirm")));
        QTRY_COMPARE(console.text(QStringLiteral("wholeRemark")), QStringLiteral("Done. Nothing was forced."));
        console.find<QDialog>(QStringLiteral("wholeDialog"))->reject();
        QTRY_VERIFY2(says(console, {{"T", "ABORT"}, {"A", "rolled back"}, {"B", "rolled back"}, {"C", "rolled back"}}), qPrintable(evidence(console)));
        console.shoot(QStringLiteral("abort-2-aborted"));
        console.go(5);
        QVERIFY(nothingHeld(console));
        console.go(1);
        console.keys(Qt::Key_H, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_COMPARE(console.said(), QStringLiteral("1 fault removed."));
        QTRY_COMPARE(console.faultTags(), QStringList());
        QCOMPARE(console.feed().newest().find(xid)->heuristic, events::Heuristic::none);

        // A participant is crashed and brought back by hand: it goes on with its second life.
        QVERIFY(console.chooseOnMap("nodeMenu.B", "node.crash.B"));
        QTRY_COMPARE(console.said(), QStringLiteral("B crashed. Writes that were not on disk are lost."));
        QTRY_VERIFY2(console.map().contains("B Banque du Lac: down"), qPrintable(console.map()));
        QVERIFY(console.chooseOnMap("nodeMenu.B", "node.restart.B"));
        QTRY_VERIFY2(!console.map().contains("down"), qPrintable(console.map()));
        QCOMPARE(console.feed().newest().node(base::NodeId::of("B"))->incarnation, 2U);
    }

    // No decision on disk when T dies: each branch is rolled back by hand, T presumes abort, and the case closes itself.
    void heuristic_rollback_agrees_with_presumed_abort_and_is_forgotten() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.chooseOnMap("injectFault", "crash before force COMMIT at T"));
        QTRY_COMPARE(console.faultTags(), QStringList{"crash before COMMIT"});
        QVERIFY(console.pay(QStringLiteral("INV-2044")));
        QTRY_VERIFY2(console.map().startsWith("T Coordinator: down"), qPrintable(console.map()));
        console.go(2);
        QTRY_COMPARE(console.window().places()->current(), QStringLiteral("desk"));
        QTRY_COMPARE(console.text(QStringLiteral("caseReference")), QStringLiteral("INV-2044"));
        QTRY_VERIFY2(says(console, {{"T", "not responding"}, {"A", "in doubt"}, {"B", "in doubt"}, {"C", "in doubt"}}), qPrintable(evidence(console)));
        QCOMPARE(console.text(QStringLiteral("adviceTitle")), QStringLiteral("Restart the coordinator"));
        // In the queue once it is stuck, with what is on hold.
        QTRY_COMPARE_WITH_TIMEOUT(console.rows(QStringLiteral("queueTable")), QStringList{QStringLiteral("stuck | INV-2044 | 120.00 EUR")}, 8000);
        const auto xid = console.context().selection->xid();
        console.go(5);
        QVERIFY(holds(console, QStringLiteral("INV-2044")));

        console.go(2);
        QVERIFY(says(console, {{"T", "not responding"}, {"A", "in doubt"}, {"B", "in doubt"}, {"C", "in doubt"}}));
        console.shoot(QStringLiteral("force-1-undetermined"));

        for (const char* node : {"A", "B", "C"}) {
            bool chosen = false;
            // The link opens a menu with its own loop: choose from inside, whenever it comes.
            QTimer looks;
            QObject::connect(&looks, &QTimer::timeout, &console.window(), [&] {
                auto* menu = console.find<QMenu>(QStringLiteral("forceMenu"));
                if (!menu || chosen) return;
                for (auto* action : menu->actions())
                    if (action->objectName() == QStringLiteral("force.rollback.") + QLatin1String(node)) {
                        chosen = true;
                        tests::clickMenuEntry(menu, action);
                        return;
                    }
                menu->close();
            });
            looks.start(50);
            QVERIFY(console.press(QStringLiteral("forceLink")));
            QTRY_VERIFY(chosen);
            looks.stop();
            QTRY_VERIFY(console.find<QWidget>(QStringLiteral("forceDialog")) != nullptr);
            QVERIFY(console.type(QStringLiteral("forceReason"), QStringLiteral("coordinator lost, customer waits")));
            QVERIFY(console.type(QStringLiteral("forceTicket"), QStringLiteral("OPS-77")));
            QVERIFY(!console.find<QWidget>(QStringLiteral("forceConfirm"))->isEnabled());  // not before the amount is typed
            QVERIFY(console.type(QStringLiteral("forceAmount"), QStringLiteral("120.00")));
            QVERIFY(console.choose("rollbackChoice", "only the attempt"));
            if (qstrcmp(node, "A") == 0) console.shoot(QStringLiteral("force-2-dialog"));
            // Enter does not complete a forced outcome.
            auto* dialog = console.find<QWidget>(QStringLiteral("forceDialog"));
            const QSignalSpy sent(console.context().executor, &console::feed::Executor::started);
            QTest::keyClick(dialog, Qt::Key_Return);
            QVERIFY(tests::drain(*console.context().executor));
            QCOMPARE(sent.size(), 0);
            QVERIFY2(says(console, {{node, "in doubt"}}), qPrintable(evidence(console)));
            QVERIFY(console.press(QStringLiteral("forceConfirm")));
            QTRY_VERIFY2(says(console, {{node, "forced ROLLBACK"}}), qPrintable(evidence(console)));
            QTRY_VERIFY(console.find<QWidget>(QStringLiteral("forceDialog")) == nullptr);
        }
        console.shoot(QStringLiteral("force-3-rolled-back"));
        console.go(5);
        QVERIFY(nothingHeld(console));

        QVERIFY(console.chooseOnMap("nodeMenu.T", "node.restart.T"));
        QTRY_COMPARE(console.said(), QStringLiteral("T restarted and recovered from its log."));
        QTRY_VERIFY2(!console.map().contains("down"), qPrintable(console.map()));
        console.go(2);
        QTRY_COMPARE(console.text(QStringLiteral("adviceTitle")), QStringLiteral("Closed as unpaid"));
        for (const auto& line : console.rows(QStringLiteral("evidenceTable"))) QVERIFY2(!line.contains(QStringLiteral("contradicts")) && !line.contains(QStringLiteral("damage")), qPrintable(line));
        console.shoot(QStringLiteral("force-5-forgotten"));
        QVERIFY(!console.feed().newest().find(xid)->damage);
        console.go(5);
        QVERIFY(nothingHeld(console));
    }
};

INDOUBT_TEST(StoryTest);
#include "story_test.moc"
