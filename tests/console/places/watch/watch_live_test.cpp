// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// What an operator sees in the real window at 1280 x 720: missing votes, the impact of an outage, and a daemon that stalls.
#include <csignal>

#include <QProcess>
#include <QScreen>
#include <QScrollArea>

#include "console/support/desktop.h"
#include "feed/actions/traffic.h"
#include "places/timeline/timeline_pane.h"
#include "places/watch/cluster_map.h"
#include "places/watch/payments_pane.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"

using namespace indoubt;

class WatchLiveTest : public QObject {
    Q_OBJECT

    static constexpr QSize small{1280, 720};
    static QString banner(tests::ConsoleUnderTest& console) { return console.find<QWidget>("alertBar")->accessibleName(); }
    static QString rows(tests::ConsoleUnderTest& console) { return console.rows("paymentsTable").join('\n'); }
    static bool outOfDate(tests::ConsoleUnderTest& console) {
        const auto labels = console.find<QWidget>("paymentsPane")->findChildren<console::widgets::ElidedLabel*>();
        return std::ranges::any_of(labels, [](const auto* label) { return label->isVisible() && label->text() == "out of date"; });
    }
    static QString requests(tests::ConsoleUnderTest& console) { return console.find<QWidget>("alertBar")->accessibleDescription(); }
    static QString problems(tests::ConsoleUnderTest& console) {
        QString text;
        for (const auto* label : console.find<QWidget>("causesPane")->findChildren<QLabel*>())
            if (label->isVisible()) text += label->text() + u'\n';
        return text;
    }
    static console::timeline::TimelinePanel* livePanel(tests::ConsoleUnderTest& console) {
        return console.find<QWidget>("liveTimeline")->findChild<console::timeline::TimelinePanel*>();
    }
    static QString liveReference(tests::ConsoleUnderTest& console) {
        const auto* link = console.find<QAbstractButton>("watchFollowed");
        return link ? link->text() : QString();
    }
    // The votes of B in the list, on the map and in the timeline.
    static bool lateEverywhere(tests::ConsoleUnderTest& console) {
        using console::theme::VoteMark;
        const auto* model = console.find<QTableView>("paymentsTable")->model();
        bool inList = false;
        for (int row = 0; row < std::min(model->rowCount(), 10); ++row) {
            const QVariant votes = model->index(row, console::watch::PaymentsModel::Votes).data(console::widgets::VotesRole);
            inList = inList || votes.value<console::widgets::Votes>().votes.value(1) == VoteMark::Late;
        }
        const auto& lanes = livePanel(console)->payment()->scene()->lanes;
        return inList && console.map().contains(QRegularExpression("B [^;]*vote: late")) &&
               std::ranges::any_of(lanes, [](const auto& lane) { return lane.id == "B" && lane.vote == VoteMark::Late; });
    }
    static bool submit(tests::ConsoleUnderTest& console, const char* reference, client::Wait wait) {
        return console.client().submit(tests::story_payment(reference), std::nullopt, wait).ok();
    }
    static QString followed(tests::ConsoleUnderTest& console) {
        const auto payment = console.find<console::timeline::TimelinePane>("timelinePane")->panel()->payment()->transaction();
        return payment && payment->payment ? QString::fromStdString(payment->payment->refs.reference) : QString();
    }

  private slots:
    void init() {
        QSettings().clear();
        QSettings().setValue("story/done", true);
    }

    // With INDOUBT_SHOTS, it also draws the frames of the README's animation.
    void after_the_tour_two_clicks_delay_a_vote_and_every_pane_shows_it() {
        tests::ConsoleUnderTest console(true, console::theme::ThemeChoice::Light, small);
        QVERIFY(console.untilLive());
        for (const char* button : {"story.act", "story.act", "story.act", "story.answer2", "story.act", "story.act"})
            QVERIFY(console.press(button));
        QTRY_VERIFY(console.find<QWidget>("story.door.lesson"));
        QVERIFY(console.press("story.act"));
        QCOMPARE(console.window().places()->current(), "watch");
        QCOMPARE(console.context().traffic->rate(), 1);
        int frame = 0;
        const auto film = [&](int frames) {
            for (int i = 0; i < frames && qEnvironmentVariableIsSet("INDOUBT_SHOTS"); ++i) {
                QTest::qWait(1000);
                tests::keepPicture(console.window().grab().toImage(), QStringLiteral("votes-%1").arg(++frame, 2, 10, QChar('0')));
            }
        };
        QTRY_VERIFY2(rows(console).count("| paid |") > 4, qPrintable(rows(console)));
        for (const char* name : {"clusterMap", "timelinePanel", "causesPane", "paymentsTable", "watch.nextSteps"}) {
            const auto* part = console.find<QWidget>(name);
            QVERIFY2(part && console.window().rect().contains(QRect(part->mapTo(&console.window(), QPoint()), part->size())), name);
        }
        film(4);
        QVERIFY(console.chooseOnMap("injectFault", "delay 12s YES from B to T"));
        QTRY_COMPARE(console.faultTags(), QStringList{"YES delayed 12 s"});
        QTRY_VERIFY2(lateEverywhere(console), qPrintable(console.map() + rows(console)));
        QTRY_VERIFY2(rows(console).contains("B: YES, not arrived"), qPrintable(rows(console)));
        film(20);
        QTRY_VERIFY2(requests(console).contains("timed out waiting for Banque du Lac"), qPrintable(requests(console)));
        QCOMPARE(tests::cutTexts(console.window()), QStringList());
        for (const auto& message : livePanel(console)->payment()->scene()->messages) QVERIFY(!message.lost);

        // The offered step removes the fault that causes the problem, and no other.
        QVERIFY(console.client().add_fault("duplicate ACK from A to T always", "test").ok());
        QTRY_COMPARE(console.faultTags().size(), 2);
        auto* step = console.find<QWidget>("causesPane")->findChildren<QPushButton*>(QRegularExpression("^step\\..*fault")).value(0);
        QVERIFY(step != nullptr);
        step->click();
        QTRY_COMPARE(console.faultTags(), QStringList{"ACK duplicated"});
        QTRY_COMPARE(console.feed().newest().counters(console.feed().liveHlc()).stuck, 0U);
        QVERIFY(console.chooseOnMap("watch.nextSteps", "drill.stuck"));
        QCOMPARE(console.context().traffic->rate(), 0);
    }

    void the_banner_leads_with_the_failed_share_and_links_each_reason() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, small);
        QVERIFY(console.untilLive());
        console.go(1);
        const auto pay = [&](const QString& reference, std::int64_t minor) {
            return console.client()
                .submit(tests::story_payment(reference.toStdString(), minor, 1), std::nullopt, client::Wait::applied)
                .ok();
        };
        constexpr std::int64_t too_much = 900'000'000;
        QVERIFY(pay("OK-0", 100) && pay("SHORT-0", too_much));
        QTRY_VERIFY2(requests(console).startsWith("1 of 2 requests failed in the last minute; 9,000,000.00 EUR; 1 had insufficient funds"),
                     qPrintable(requests(console)));
        for (int i = 1; i < 3; ++i) QVERIFY(pay(QStringLiteral("SHORT-%1").arg(i), too_much));
        for (int i = 1; i < 27; ++i) QVERIFY(pay(QStringLiteral("OK-%1").arg(i), 100));
        QTRY_VERIFY2(requests(console).startsWith("10% of requests failed in the last minute; 3 of 30"), qPrintable(requests(console)));
        QVERIFY(console.press("failureReason.0"));
        QTRY_VERIFY2(console.rows("paymentsTable").size() == 3 && rows(console).count("SHORT-") == 3, qPrintable(rows(console)));
    }

    void failures_without_a_cause_are_a_problem_with_their_current_reason() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, small);
        QVERIFY(console.untilLive());
        console.go(1);
        QVERIFY(submit(console, "PAID", client::Wait::applied));
        int sent = 0;
        for (const int total : {20, 25}) {
            while (sent < total) {
                events::Payment payment = tests::story_payment("LOST-" + std::to_string(++sent), 100, 1);
                payment.legs[1].account = payment.creditor.account = "NO-SUCH-ACCOUNT";
                QVERIFY(console.client().submit(payment, std::nullopt, client::Wait::applied).ok());
            }
            QTRY_VERIFY2(problems(console).contains(QStringLiteral("In the last minute: %1 declined").arg(total)),
                         qPrintable(problems(console)));
        }
        QVERIFY(console.find<QWidget>("nothingStuck") == nullptr && console.press("step.filter"));
        QTRY_COMPARE(console.find<QTableView>("paymentsTable")->model()->rowCount(), 25);
    }

    void the_live_timeline_follows_until_a_row_is_selected_and_remembers_the_charts() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, small);
        QVERIFY(console.untilLive());
        console.go(1);
        QElapsedTimer shown;
        shown.start();
        QVERIFY(submit(console, "FIRST", client::Wait::applied));
        QTRY_COMPARE(liveReference(console), "FIRST");
        QVERIFY(submit(console, "SECOND", client::Wait::applied));
        QTRY_COMPARE(liveReference(console), "SECOND");
        QVERIFY(shown.elapsed() >= 1990);  // A busy machine cannot shorten this.
        QVERIFY2(console.map().count("vote: YES") == 3, qPrintable(console.map()));

        auto* table = console.find<console::widgets::DataTable>("paymentsTable");
        QTRY_COMPARE(table->model()->rowCount(), 2);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(table->model()->index(1, 1)).center());
        QCOMPARE(liveReference(console), "FIRST");
        QVERIFY(!console.find<QAbstractButton>("watchFollow")->isChecked() && console.press("watchFollow"));
        QCOMPARE(liveReference(console), "SECOND");

        QTest::keyClick(table, Qt::Key_Space);
        QVERIFY(console.find<QWidget>("timelinePanel") == nullptr && !console.map().contains("vote: YES"));
        console.window().speak(console::shell::Language::English);  // This builds the window again.
        QTRY_VERIFY(console.find<QWidget>("flowPane") != nullptr);
    }

    void the_votes_stay_in_a_narrow_window() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, {720, 640});
        QVERIFY(console.untilLive());
        console.go(1);
        QVERIFY(submit(console, "NARROW", client::Wait::applied));
        QTRY_VERIFY2(rows(console).contains("A: YES, received; B: YES, received; C: YES, received"), qPrintable(rows(console)));
    }

    void the_timeline_follows_until_a_payment_is_pinned() {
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
        QCOMPARE(livePanel(console)->xid(), console.context().selection->xid());
        QTRY_VERIFY2(rows(console).contains("| COMMIT |"), qPrintable(rows(console)));
        QTRY_COMPARE(table->model()->index(1, console::watch::PaymentsModel::Decision).data(console::widgets::TailRole).toString(), "2/3");
        console.shoot("watch-timeline");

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
        QTRY_VERIFY2(requests(console).startsWith("4 of 4 requests failed in the last minute; 480.00 EUR") &&
                         requests(console).contains("1 payment is stuck"),
                     qPrintable(requests(console)));
        QVERIFY2(banner(console).startsWith("Coordinator T is down"), qPrintable(banner(console)));
        QTRY_VERIFY2(rows(console).count("rejected") == 3 && rows(console).contains("R3"), qPrintable(rows(console)));
        const auto* map = console.find<console::watch::ClusterMap>("clusterMap");
        QVERIFY(map->rect().contains(map->nodeRect(base::NodeId::of("C"))));
        console.shoot("watch-outage");

        QVERIFY(console.client().node(base::NodeId::of("T"), client::NodeAction::restart, "test").ok());
        const auto lastIncident = [&console] {
            const auto* empty = console.find<QWidget>("nothingStuck");
            return empty ? empty->findChildren<QLabel*>().last()->text() : QString();
        };
        QTRY_VERIFY2(lastIncident().contains(QRegularExpression(
                         "T down. Impact: .*4 of 4 requests failed; payments: 1 \\w+ \\(120.00 EUR\\), 3 rejected \\(360.00 EUR\\).")),
                     qPrintable(lastIncident()));
        auto* table = console.find<console::widgets::DataTable>("paymentsTable");
        emit table->rowActivated(table->model()->index(0, 0));
        QTRY_VERIFY2(console.rows("historyTable").join('\n').contains("Affected by an incident · T down"),
                     qPrintable(console.rows("historyTable").join('\n')));
        QVERIFY(console.context().commands->run("watch.incidents"));
        QTRY_VERIFY2(console.rows("incidentsTable").value(0).startsWith("T down | ") &&
                         console.rows("incidentsTable").value(0).endsWith("1 failed (120.00 EUR), 3 rejected (360.00 EUR)"),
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
        QTRY_VERIFY2(rows(console).contains("BEFORE") && !outOfDate(console), qPrintable(rows(console)));
        QCOMPARE(::kill(static_cast<pid_t>(daemon.processId()), SIGSTOP), 0);
        emit console.context().session->preferencesChanged();  // It asks again, and that call hangs.
        QTRY_VERIFY(outOfDate(console));
        QCOMPARE(::kill(static_cast<pid_t>(daemon.processId()), SIGCONT), 0);
        QCOMPARE(pay("AFTER"), 0);
        QTRY_VERIFY2(rows(console).contains("AFTER") && !outOfDate(console), qPrintable(rows(console)));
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
