// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// A shift with one incident, through the real window: a bulk action, the alert that fired, the report, and a forced outcome with four-eyes
// approval. With INDOUBT_SHOTS the screenshots are kept.
#include <QPushButton>
#include <QTextBrowser>

#include "client/api/rule_calls.h"
#include "console/support/story_support.h"
#include "places/watch/report_view.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;

class ShiftPicturesTest : public QObject {
    Q_OBJECT

    static constexpr std::size_t many = 30;

    static view::Counters now(tests::ConsoleUnderTest& console) { return console.feed().newest().counters(console.feed().liveHlc()); }
    // Ordinary payments, until B no longer receives T's decisions.
    static bool getStuck(tests::ConsoleUnderTest& console) {
        console.context().navigator->run(QStringLiteral("traffic.start"));
        const auto paid = [&] { return console.feed().newest().begun() >= 3 * many; };
        if (!QTest::qWaitFor(paid, 60'000) || !console.client().add_fault("drop COMMIT from T to B always", "Ana Ruiz").ok()) return false;
        if (!QTest::qWaitFor([&] { return now(console).not_delivered >= many; }, 60'000)) return false;
        console.context().navigator->run(QStringLiteral("traffic.stop"));
        // Waits until nothing else is in progress: some payments were waiting for the locks of these.
        return QTest::qWaitFor([&] { return now(console).open == now(console).not_delivered && now(console).stuck == now(console).open; },
                               60'000);
    }
    static QPushButton* commits(tests::ConsoleUnderTest& console) {
        for (int i = 0; i < 4; ++i)
            if (auto* one = console.find<QPushButton>(QStringLiteral("manyAct.%1").arg(i));
                one && one->text().startsWith(QLatin1String("Commit ")))
                return one;
        return nullptr;
    }
    static bool claimOne(tests::ConsoleUnderTest& console) {
        const auto causes = console.feed().newest().causes(console.feed().liveHlc());
        client::OrderRequest claim;
        claim.xid = causes.empty() ? base::Xid() : *causes.front().payments.begin();
        claim.action = client::Action::claim;
        claim.actor = "Ben Roth";
        claim.reason = "the shop is on the phone";
        claim.idempotency_key = "claim";
        return !causes.empty() && console.client().order(claim).ok();
    }
    static bool addRules(tests::ConsoleUnderTest& console) {
        const rules::Rule some[] = {{"Many refusals", {}, "refused>20%", 300, {}},
                                    {"Mara is refused", "party:Mara", "refused>10%", 3600, {}},
                                    {"Open for long", {}, "age>3s", 300, {}},
                                    {"Banque du Lac is late", "node:B", "age>5s", 300, {}},
                                    {"Kestrel Pay is late", "node:C", "age>1m", 300, {}},
                                    {"Much money", {}, "amount>100000 EUR", 3600, {}},
                                    {"Velo Atelier sells well", "party:Velo", "count>500", 3600, {}}};
        return std::ranges::all_of(some, [&](const auto& rule) { return console.client().rules().set(rule, {"Ana Ruiz"}).ok(); });
    }
    // Ana requests a forced outcome for one branch of a payment whose coordinator is down. Ben is this console's user.
    static base::Xid askBen(tests::ConsoleUnderTest& console) {
        auto& client = console.client();
        const view::UserChange second{view::UserChange::Change::second, {}, {100000, base::Currency::of("EUR")}, "Ana Ruiz", "", "once"};
        if (!client.change_users(second).ok() || !client.add_fault("crash before force COMMIT at T", "Ana Ruiz").ok()) return {};
        const auto paid = client.submit(tests::story_payment("INV-2050", 120000, 600), std::nullopt, client::Wait::none);
        const auto prepared = [](const view::Transaction& t) {
            return t.branches.size() == 3 && std::ranges::all_of(t.branches, [](const auto& branch) { return branch.in_doubt(); });
        };
        // T is about to crash, and an action sent to it would be lost.
        const auto down = [&] { return console.feed().newest().node(NodeId::of("T"))->state == view::NodeState::down; };
        if (!paid.ok() || !console.until(paid->xid, prepared) || !QTest::qWaitFor(down, tests::wait_limit_ms)) return {};
        client::OrderRequest force;
        force.xid = paid->xid;
        force.action = client::Action::force_rollback;
        force.branch = NodeId::of("A");
        force.actor = "Ana Ruiz";
        force.reason = "T's disk is lost, and Mara needs her money today";
        force.ticket = "CASE-77";
        force.idempotency_key = "ask";
        if (client.order(force).ok()) return {};  // it needs approval
        console.context().session->setPerson(QStringLiteral("Ben Roth"), console::feed::Role::Operator);
        return console.until(paid->xid, [](const view::Transaction& t) { return t.to_approve(); }) ? paid->xid : base::Xid();
    }
    static QStringList cut(tests::ConsoleUnderTest& console) { return tests::cutTexts(console.window()); }

  private slots:
    void many_payments_are_ended_at_once_and_reported() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(addRules(console) && getStuck(console) && claimOne(console));

        // A bulk action on all payments but the one that Ben has claimed.
        console.go(2);
        QVERIFY(console.press(QStringLiteral("deskAll")));
        QTRY_VERIFY(commits(console));
        const QString wanted = QStringLiteral("Commit %1").arg(now(console).stuck - 1);
        QTRY_COMPARE(commits(console) ? commits(console)->text() : QString(), wanted);
        QVERIFY(commits(console) && console.press(commits(console)->objectName()));
        QTRY_COMPARE_WITH_TIMEOUT(now(console).stuck, 1u, 60'000);
        QTRY_COMPARE(cut(console), QStringList());
        console.shoot(QStringLiteral("shift-1-many"));

        // The alert rule that reported it, which fires while any of them is open.
        console.context().navigator->run(QStringLiteral("watch.rules"));
        const auto rule = [&] { return console.row(QStringLiteral("rulesTable"), QStringLiteral("Open for long")); };
        QTRY_VERIFY2_WITH_TIMEOUT(rule().contains(QStringLiteral("| since ")), qPrintable(rule()), 10'000);
        QTRY_COMPARE(cut(console), QStringList());
        console.shoot(QStringLiteral("shift-2-rules"));

        QVERIFY(console.client().clear_faults(std::nullopt, "Ana Ruiz").ok());

        // The incident report.
        QVERIFY(console.context().commands->run(QStringLiteral("report.incident")));
        console::watch::ReportView* report = nullptr;
        QTRY_VERIFY_WITH_TIMEOUT((report = console.find<console::watch::ReportView>({})) && report->report(), 20'000);
        const QString reported = report->findChild<QTextBrowser*>()->toPlainText();
        QVERIFY2(reported.contains(QStringLiteral("Payments by outcome")), qPrintable(reported));
        tests::keepPicture(report->grab().toImage(), QStringLiteral("shift-3-report"));
        QVERIFY(console.press(QStringLiteral("reportClose")));
    }

    void an_approver_sees_the_request_and_its_evidence() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const base::Xid xid = askBen(console);
        QVERIFY(!xid.empty());
        console.go(2);
        QVERIFY(console.press(QStringLiteral("queue.6")));
        QTRY_COMPARE(console.context().selection->xid(), xid);
        QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("approve")));
        const QString words = console.text(QStringLiteral("requestWords"));
        QVERIFY2(words.contains(QStringLiteral("CASE-77")) && words.contains(QStringLiteral("T down")), qPrintable(words));
        QTRY_COMPARE(cut(console), QStringList());
        console.shoot(QStringLiteral("shift-4-second-person"));
    }
};

INDOUBT_TEST(ShiftPicturesTest);
#include "shift_pictures_test.moc"
