// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// What an operator sees in the real window at 1280 x 720: missing votes, the impact of an outage, and a daemon that stalls.
#include <csignal>

#include <QProcess>
#include <QScreen>
#include <QScrollArea>

#include "console/support/desktop.h"
#include "places/timeline/timeline_pane.h"
#include "places/watch/cluster_map.h"
#include "places/watch/payments_pane.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/pane_head.h"

using namespace indoubt;

class WatchLiveTest : public QObject {
    Q_OBJECT

    static constexpr QSize small{1280, 720};
    static QString banner(tests::ConsoleUnderTest& console) { return console.find<QWidget>("alertBar")->accessibleName(); }
    static QString rows(tests::ConsoleUnderTest& console) { return console.rows("paymentsTable").join('\n'); }
    static QString remark(tests::ConsoleUnderTest& console) {
        return console.find<QWidget>("paymentsPane")->findChild<console::widgets::PaneHead*>()->remark();
    }
    static QString missingVotes(tests::ConsoleUnderTest& console) {
        const auto* chip = console.find<console::widgets::Chip>("missingVotes");
        return chip != nullptr ? chip->text() : QString();
    }
    static bool submit(tests::ConsoleUnderTest& console, const char* reference, client::Wait wait) {
        return console.client().submit(tests::story_payment(reference), std::nullopt, wait).ok();
    }
    static QString followed(tests::ConsoleUnderTest& console) {
        const auto payment = console.find<console::timeline::TimelinePane>("timelinePane")->panel()->payment()->transaction();
        return payment && payment->payment ? QString::fromStdString(payment->payment->refs.reference) : QString();
    }
    static QString timelineVotes(tests::ConsoleUnderTest& console) {
        return console.find<console::watch::ClusterMap>("clusterMap")->asText();
    }

  private slots:
    void init() {
        QSettings().clear();
        QSettings().setValue("story/done", true);
    }

    // With INDOUBT_SHOTS, it also draws the frames of the README's animation.
    void a_late_vote_is_seen_without_a_click() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, small);
        QVERIFY(console.untilLive());
        console.go(1);
        int frame = 0;
        const auto film = [&](int frames) {
            for (int i = 0; i < frames && qEnvironmentVariableIsSet("INDOUBT_SHOTS"); ++i) {
                QTest::qWait(500);
                tests::keepPicture(console.window().grab().toImage(), QStringLiteral("votes-%1").arg(++frame, 2, 10, QChar('0')));
            }
        };
        for (const char* command : {"traffic.start", "traffic.slower", "traffic.slower"}) QVERIFY(console.context().commands->run(command));
        QTRY_VERIFY2(rows(console).contains("decision: COMMIT; acknowledged by A"), qPrintable(rows(console)));
        film(4);
        QVERIFY(console.client().add_fault("delay 1500ms YES from B to T always", "test").ok());
        QTRY_VERIFY2(missingVotes(console).startsWith("Vote missing from B ("), qPrintable(missingVotes(console)));
        QTRY_VERIFY2(rows(console).contains("B: YES, not arrived"), qPrintable(rows(console)));
        film(9);
        QTest::keyClick(console.find<QWidget>("paymentsTable"), Qt::Key_Space);
        QTRY_VERIFY2(timelineVotes(console).contains(QRegularExpression("B [^;]*: YES, not arrived")), qPrintable(timelineVotes(console)));
        film(7);
        QCOMPARE(tests::cutTexts(console.window()), QStringList());
    }

    void the_votes_stay_in_a_narrow_window() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, {720, 640});
        QVERIFY(console.untilLive());
        console.go(1);
        QVERIFY(submit(console, "NARROW", client::Wait::applied));
        QTRY_VERIFY2(rows(console).contains("A: YES, received; B: YES, received; C: YES, received; decision: COMMIT"),
                     qPrintable(rows(console)));
    }

    void the_timeline_follows_until_a_payment_is_pinned_and_space_shows_the_selected_one() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, small);
        QVERIFY(console.untilLive());
        console.go(3);
        QVERIFY(submit(console, "FIRST", client::Wait::applied));
        QTRY_COMPARE(followed(console), "FIRST");
        for (const char* fault : {"drop COMMIT from T to B always", "cut A and B", "cut C and B"})
            QVERIFY(console.client().add_fault(fault, "test").ok());
        QVERIFY(submit(console, "HELD", client::Wait::decided));
        QVERIFY(submit(console, "NEWEST", client::Wait::decided));
        QTRY_COMPARE(followed(console), "HELD");
        QVERIFY(console.context().selection->xid().empty());

        console.go(1);
        QTRY_VERIFY(console.rows("paymentsTable").size() == 3);
        auto* table = console.find<console::widgets::DataTable>("paymentsTable");
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(table->model()->index(1, 1)).center());
        QTest::keyClick(table, Qt::Key_Space);
        QTRY_VERIFY(console.find<QWidget>("timelinePreview") != nullptr);
        QCOMPARE(console.find<console::timeline::TimelinePanel>("timelinePanel")->xid(), console.context().selection->xid());
        const QRegularExpression messages("A [^;]*: YES, received, link to the coordinator: ACK[^;]*; B [^;]*coordinator: COMMIT");
        QTRY_VERIFY2(timelineVotes(console).contains(messages), qPrintable(timelineVotes(console)));
        console.shoot("watch-timeline");
        QTest::keyClick(table, Qt::Key_Space);
        QVERIFY(console.find<QWidget>("timelinePreview") == nullptr && console.find<QWidget>("flowPane") != nullptr);
        QVERIFY(!timelineVotes(console).contains("YES"));

        console.go(3);
        QVERIFY(console.client().clear_faults(std::nullopt, "test").ok());
        QTRY_VERIFY(console.feed().view().open_transactions().empty());
        QCOMPARE(followed(console), "HELD");
        auto* follow = console.find<QAbstractButton>("timelineFollow");
        follow->click();
        QTRY_COMPARE(followed(console), "NEWEST");
        follow->click();  // pins it
        QVERIFY(submit(console, "LATER", client::Wait::applied));
        QTRY_COMPARE(console.feed().view().size(), 4U);
        emit console.feed().secondPassed();
        QCOMPARE(followed(console), "NEWEST");
    }

    void an_outage_leads_with_its_impact_and_lists_the_rejected_payments() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, small);
        QVERIFY(console.untilLive());
        console.go(1);
        QVERIFY(console.client().add_fault("crash before force COMMIT at T", "test").ok());
        (void)submit(console, "STUCK", client::Wait::decided);
        QTRY_VERIFY(console.feed().newest().is_away(base::NodeId::of("T")));
        for (const char* reference : {"R1", "R2", "R3"}) QVERIFY(!submit(console, reference, client::Wait::decided));
        QTRY_VERIFY2(banner(console).startsWith("1 stuck (120.00 EUR), 3 rejected (360.00 EUR). Coordinator T is down"),
                     qPrintable(banner(console)));
        QTRY_VERIFY2(rows(console).count("rejected") == 3 && rows(console).contains("R3"), qPrintable(rows(console)));
        const auto* map = console.find<console::watch::ClusterMap>("clusterMap");
        QVERIFY(map->rect().contains(map->nodeRect(base::NodeId::of("C"))));
        console.shoot("watch-outage");

        QVERIFY(console.client().node(base::NodeId::of("T"), client::NodeAction::restart, "test").ok());
        QTRY_VERIFY2(banner(console).contains("Last incident (T down): 1 aborted (120.00 EUR), 3 rejected (360.00 EUR)."),
                     qPrintable(banner(console)));
        auto* table = console.find<console::widgets::DataTable>("paymentsTable");
        emit table->rowActivated(table->model()->index(0, 0));
        QTRY_VERIFY2(console.rows("storyTable").join('\n').contains("incident began | T down"),
                     qPrintable(console.rows("storyTable").join('\n')));
        QVERIFY(console.context().commands->run("watch.incidents"));
        QTRY_VERIFY2(console.rows("incidentsTable").value(0).endsWith("1 aborted (120.00 EUR), 3 rejected (360.00 EUR) | T down"),
                     qPrintable(console.rows("incidentsTable").join('\n')));
    }

    void the_list_is_not_live_while_the_daemon_stalls() {
        const tests::EmptyHome home;
        QProcess daemon;
        daemon.start(qEnvironmentVariable("INDOUBT_BIN") + "/indoubtd", {"--data", home.file("data")});
        const auto stop = qScopeGuard([&daemon] {
            daemon.kill();
            daemon.waitForFinished();
        });
        QVERIFY(daemon.waitForReadyRead(tests::wait_limit_ms));
        tests::ConsoleUnderTest console(
            QStringList{"--connect", "unix:" + home.file("data/run/operator.sock"), "--token-file", home.file("data/token")});
        QTRY_VERIFY(console.window().live() && console.feed().view().nodes().size() == 4);
        console.go(1);
        const auto pay = [&home](const QString& reference) {
            return QProcess::execute(qEnvironmentVariable("INDOUBT_BIN") + "/indoubtctl",
                                     {"--connect", "unix:" + home.file("data/run/operator.sock"), "--token-file", home.file("data/token"),
                                      "submit", "--demo", "--reference", reference});
        };
        QCOMPARE(pay("BEFORE"), 0);
        QTRY_VERIFY2(rows(console).contains("BEFORE") && remark(console).startsWith("live"), qPrintable(remark(console)));
        QCOMPARE(::kill(static_cast<pid_t>(daemon.processId()), SIGSTOP), 0);
        emit console.context().session->preferencesChanged();  // It asks again, and that call hangs.
        QTRY_VERIFY2(remark(console).startsWith("out of date"), qPrintable(remark(console)));
        QCOMPARE(::kill(static_cast<pid_t>(daemon.processId()), SIGCONT), 0);
        QCOMPARE(pay("AFTER"), 0);
        QTRY_VERIFY2(rows(console).contains("AFTER") && remark(console).startsWith("live"), qPrintable(remark(console)));
    }

    void a_running_node_in_production_is_restarted_only_after_a_question() {
        const tests::EmptyHome home;
        tests::ConsoleUnderTest console(QStringList{"--data", home.file("data"), "--environment", "production"});
        QTRY_VERIFY(console.window().live() && console.context().commands->find("node.restart.B") &&
                    console.feed().newest().node(base::NodeId::of("B"))->state == view::NodeState::up);
        const auto incarnation = [&console] { return console.client().info()->nodes.at(2).incarnation; };
        const auto before = incarnation();
        QVERIFY(console.context().commands->run("node.restart.B"));
        QVERIFY(console.press("dialog.safe"));
        QCOMPARE(incarnation(), before);
        QVERIFY(console.context().commands->run("node.restart.B"));
        QVERIFY(console.press("dialog.act"));
        QTRY_COMPARE(incarnation(), before + 1);
    }

    void a_dialog_that_is_higher_than_the_screen_scrolls_above_its_buttons() {
        const int screen = QGuiApplication::primaryScreen()->availableGeometry().height();
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, {800, screen - 100});
        QVERIFY(console.untilLive());
        QVERIFY(console.context().commands->run("payment.new"));
        QTRY_VERIFY(console.find<QWidget>("newPayment") != nullptr);
        auto* dialog = console.find<QWidget>("newPayment");
        console.find<QWidget>("newPayment.reference")->setMinimumHeight(screen);
        QTRY_VERIFY(dialog->findChild<QScrollArea*>() != nullptr && dialog->height() < screen);
        const auto* pay = console.find<QWidget>("newPayment.pay");
        QVERIFY(dialog->rect().contains(QRect(pay->mapTo(dialog, QPoint()), pay->size())));
        QVERIFY(console.type("newPayment.amount", "1.00"));
    }
};

INDOUBT_TEST(WatchLiveTest);
#include "watch_live_test.moc"
