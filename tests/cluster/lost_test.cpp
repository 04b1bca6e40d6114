// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// Logs that were lost or replaced by an older copy. A payment that any branch has committed is never aborted, acknowledged without being
// booked, or paid twice.
#include <algorithm>

#include "cluster/inquiries.h"
#include "cluster/node_files.h"
#include "storage/backup/verify.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using client::NodeAction;
using client::Wait;
using events::Outcome;

namespace {

// Nodes read each other's logs before they resume, which is slow on a busy machine.
constexpr int patient_ms = 60'000;
struct PatientCluster : tests::LiveCluster {
    bool until(const base::Xid& xid, const std::function<bool(const view::Transaction&)>& wanted) {
        return LiveCluster::until(xid, wanted, patient_ms);
    }
};

base::Xid pay_shop(PatientCluster& live, const std::string& key) {
    const auto paid = live.client().submit(tests::story_payment(key), std::nullopt, Wait::applied);
    return paid && paid->outcome == Outcome::commit ? paid->xid : base::Xid{};
}

bool committed_at(const view::TransactionPtr& payment, const char* node) {
    return payment && payment->branch(NodeId::of(node)) && payment->branch(NodeId::of(node))->phase == view::BranchPhase::committed;
}

// All branches commit except B, which receives nothing from T. The cluster then stops before any inquiry is made.
base::Xid leave_b_in_doubt(PatientCluster& live, cluster::ClusterOptions options) {
    options.inquiry_first_ms = 600'000;
    if (!live.start(options) || !live.client().add_fault("drop COMMIT from T to B always", "Ana")) return {};
    const auto paid = live.client().submit(tests::story_payment("IN-DOUBT"), std::nullopt, Wait::decided);
    if (!paid || paid->outcome != Outcome::commit) return {};
    const bool so = live.until(paid->xid, [](const view::Transaction& t) {
        return t.branch(NodeId::of("A"))->phase == view::BranchPhase::committed &&
               t.branch(NodeId::of("C"))->phase == view::BranchPhase::committed &&
               t.branch(NodeId::of("B"))->phase == view::BranchPhase::prepared;
    });
    live.stop();
    return so ? paid->xid : base::Xid{};
}

// The cluster accepts payments again once the node has recovered what it lost from the others.
bool pays_again(PatientCluster& live, const std::string& key) {
    for (int i = 0; i < patient_ms / 50; ++i, QTest::qWait(50))
        if (const auto paid = live.client().submit(tests::story_payment(key + std::to_string(i), 100, 10), std::nullopt, Wait::applied);
            paid && paid->outcome == Outcome::commit)
            return true;
    return false;
}

}  // namespace

class LostTest : public QObject {
    Q_OBJECT

  private slots:
    void a_coordinator_that_has_lost_its_log_aborts_nothing_that_a_branch_has_committed_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<bool>("by_hand");
        for (const char* protocol : {"2pc-pa", "2pc", "2pc-pc", "3pc-quorum", "3pc-e3pc", "paxos-commit"}) {
            QTest::addRow("%s, all its files are gone", protocol) << QString(protocol) << false;
            QTest::addRow("%s, its database is gone", protocol) << QString(protocol) << true;
        }
    }
    void a_coordinator_that_has_lost_its_log_aborts_nothing_that_a_branch_has_committed() {
        QFETCH(QString, protocol);
        QFETCH(bool, by_hand);
        PatientCluster live;
        auto options = live.options();
        options.protocol = {protocol.toStdString(), false};
        const base::Xid xid = leave_b_in_doubt(live, options);
        QVERIFY(!xid.empty());
        if (by_hand)
            std::filesystem::remove(live.path() + "/T.db");
        else
            tests::remove_node_files(live.path(), "T");
        QVERIFY(live.start(options).ok());
        if (by_hand) {  // the file may still exist elsewhere, so a node never starts empty silently
            QCOMPARE(tests::node_status(live, "T").state, std::string("down"));
            QVERIFY2(tests::node_status(live, "T").problem.find("node restart T --accept-loss --reason TEXT") != std::string::npos,
                     tests::node_status(live, "T").problem.c_str());
            QVERIFY(!live.client().node(NodeId::of("T"), NodeAction::restart, "Ana").ok());
            QVERIFY(!live.client().accept_loss(NodeId::of("T"), "", "Ana").ok());
            const auto accepted = live.client().accept_loss(NodeId::of("T"), "the disk is gone, and there is no copy", "Ana");
            QVERIFY2(accepted.ok(), accepted.ok() ? "" : accepted.error().message.c_str());
        }
        QVERIFY(
            live.until(xid, [](const view::Transaction& t) { return t.branch(NodeId::of("B"))->phase != view::BranchPhase::prepared; }));
        QVERIFY(committed_at(live.show(xid), "B"));
        QCOMPARE(live.posted(tests::mara_account), 236000);
        QCOMPARE(live.posted(tests::shop_account), 31075 + 11940);
        QVERIFY(pays_again(live, "NEXT"));
        // The key was used: the coordinator has read that in the branches' logs.
        const auto again = live.client().submit(tests::story_payment("IN-DOUBT"), std::nullopt, Wait::decided);
        QVERIFY2(again.ok(), again.ok() ? "" : again.error().message.c_str());
        QVERIFY(again->duplicate && again->outcome == Outcome::commit && again->xid == xid);

        const auto log = live.client().records(NodeId::of("T"), 1, 100);
        QVERIFY(log.ok());
        const auto lost = std::find_if(log->begin(), log->end(), [](const auto& event) {
            return event.record()->kind == events::RecordKind::lost && event.record()->order;
        });
        QVERIFY(lost != log->end());
        if (by_hand) QCOMPARE(lost->record()->order->actor, std::string("Ana"));
    }

    // The other replicas hold what it had accepted. It rejoins as a replica that may have voted.
    void a_replica_that_has_lost_its_log_forgets_nothing_that_was_decided() {
        PatientCluster live;
        auto options = live.options();
        options.protocol = {"raft-2pc", false};
        options.faults = 1;
        QVERIFY(live.start(options).ok());
        QVERIFY(!pay_shop(live, "ONE").empty());
        live.stop();
        const base::Xid xid = leave_b_in_doubt(live, options);
        QVERIFY(!xid.empty());
        tests::remove_node_files(live.path(), "T");
        QVERIFY(live.start(options).ok());
        QVERIFY(
            live.until(xid, [](const view::Transaction& t) { return t.branch(NodeId::of("B"))->phase != view::BranchPhase::prepared; }));
        QVERIFY(committed_at(live.show(xid), "B"));
        QVERIFY(pays_again(live, "NEXT"));
        for (const char* key : {"ONE", "IN-DOUBT"}) {
            const auto again = live.client().submit(tests::story_payment(key), std::nullopt, Wait::decided);
            QVERIFY2(again.ok(), again.ok() ? "" : again.error().message.c_str());
            QVERIFY(again->duplicate && again->outcome == Outcome::commit);
        }
        const std::int64_t now = live.posted(tests::mara_account);
        // the majority now depends on the replica that lost its log
        QVERIFY(live.client().node(NodeId::of("T2"), NodeAction::crash, "Ana").ok());
        QVERIFY(pays_again(live, "LATER"));
        QCOMPARE(live.posted(tests::mara_account), now - 100);
    }

    void an_operator_decides_when_no_log_has_the_decision() {
        PatientCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(live.client().add_fault("crash before send COMMIT 1 of 3 at T", "Ana").ok());
        const auto paid = live.client().submit(tests::story_payment("NOBODY"), std::nullopt, Wait::decided);
        QVERIFY(paid.ok());
        live.stop();
        tests::remove_node_files(live.path(), "T");
        QVERIFY(live.start().ok());
        const auto in_doubt = [](const view::Transaction& t) {
            return t.orphaned && std::all_of(t.branches.begin(), t.branches.end(),
                                             [](const auto& branch) { return branch.phase == view::BranchPhase::prepared; });
        };
        QVERIFY(live.until(paid->xid, in_doubt));
        QVERIFY(tests::until_branches_ask_again(live, paid->xid));
        QVERIFY(live.until(paid->xid, in_doubt));  // no outcome is presumed
        client::OrderRequest order;
        order.xid = paid->xid;
        order.action = client::Action::force_commit;
        order.actor = "Ana";
        order.reason = "the customer was told that it is paid";
        const auto resolved = live.client().order(order);
        QVERIFY2(resolved.ok(), resolved.ok() ? "" : resolved.error().message.c_str());
        QVERIFY(live.until(paid->xid, [](const view::Transaction& t) { return t.heuristic == events::Heuristic::commit; }));
        QCOMPARE(live.posted(tests::mara_account), 236000);
        // No decision will ever be found, so the forced outcome is final.
        QVERIFY(live.until(paid->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::committed; }));
        order.action = client::Action::forget;
        bool forgotten = false;  // once each branch has learned that the coordinator will never know the decision
        for (int i = 0; i < patient_ms / 50 && !forgotten; ++i, QTest::qWait(50))
            forgotten = live.client().order(order).ok() && !live.show(paid->xid)->forced_open();
        QVERIFY(forgotten);
    }

    void a_participant_with_an_older_copy_books_again_what_was_decided_data() {
        QTest::addColumn<QString>("what");
        QTest::newRow("all its files of before") << "all";
        QTest::newRow("the database alone") << "database";
        QTest::newRow("the database alone, beside the file that remembers more") << "remembered";
    }
    void a_participant_with_an_older_copy_books_again_what_was_decided() {
        QFETCH(QString, what);
        PatientCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(!pay_shop(live, "YESTERDAY").empty());
        live.stop();
        const std::string copy = live.path() + "/../copy";
        tests::copy_node_files(live.path(), copy, "A");
        QVERIFY(live.start().ok());
        std::vector<base::Xid> today;
        today.reserve(5);
        for (int i = 0; i < 5; ++i) today.push_back(pay_shop(live, "TODAY-" + std::to_string(i)));
        QCOMPARE(live.posted(tests::mara_account), 248000 - 6 * 12000);
        live.stop();
        if (what == "remembered")
            std::filesystem::copy_file(copy + "/A.db", live.path() + "/A.db", std::filesystem::copy_options::overwrite_existing);
        else
            tests::remove_node_files(live.path(), "A");
        if (what == "database") std::filesystem::copy_file(copy + "/A.db", live.path() + "/A.db");
        if (what == "all") tests::copy_node_files(copy, live.path(), "A");
        QVERIFY(live.start().ok());
        if (what == "remembered") {
            QCOMPARE(tests::node_status(live, "A").state, std::string("down"));
            QVERIFY(live.client().accept_loss(NodeId::of("A"), "last night's copy is the newest", "Ana").ok());
        }
        QTRY_COMPARE_WITH_TIMEOUT(live.posted(tests::mara_account), 248000 - 6 * 12000, patient_ms);
        QVERIFY(pays_again(live, "AFTER"));
        QCOMPARE(live.client().history(tests::mara_account)->account.held_minor, 0);
        for (const auto& xid : today) QVERIFY(committed_at(live.show(xid), "A"));
        const std::int64_t now = live.posted(tests::mara_account);
        live.stop();  // once: a restart finds it in the log
        QVERIFY(live.start().ok());
        QVERIFY(pays_again(live, "RESTARTED"));  // A votes YES only when it has nothing left to repair.
        QCOMPARE(live.posted(tests::mara_account), now - 100);
    }

    void a_participant_without_a_copy_lists_the_lost_opening_balances() {
        PatientCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(!pay_shop(live, "ONE").empty() && !pay_shop(live, "TWO").empty());
        live.stop();
        tests::remove_node_files(live.path(), "A");
        QVERIFY(live.start().ok());
        const auto account = [&] {
            const auto found = live.client().history(tests::mara_account);
            return found ? found->account : view::AccountRow{};
        };
        QTRY_COMPARE_WITH_TIMEOUT(account().posted_minor, -24000, patient_ms);  // what payments prove
        QVERIFY(account().unopened);
        QCOMPARE(account().holder, std::string("Mara Lindholm"));
        // Money that no log proves cannot be spent. Until A has read all other logs, it rejects for a different reason, which proves
        // nothing.
        const auto refusal = [&] {
            const auto broke = live.client().submit(tests::story_payment("THREE"), std::nullopt, Wait::decided);
            return broke.ok() && broke->outcome == Outcome::abort ? broke->refusal : events::Refusal::none;
        };
        QTRY_VERIFY_WITH_TIMEOUT(refusal() == events::Refusal::insufficient_funds, patient_ms);
        QVERIFY(live.client()
                    .open_accounts(NodeId::of("A"), {{tests::mara_account, "Mara Lindholm", base::Currency::of("EUR"), 248000, -1}}, "Ana")
                    .ok());
        QTRY_COMPARE_WITH_TIMEOUT(account().posted_minor, 224000, patient_ms);
        QVERIFY(!account().unopened);
        QVERIFY(!pay_shop(live, "FOUR").empty());
        live.stop();
        QVERIFY(live.start().ok());
        QCOMPARE(account().posted_minor, 212000);
        QVERIFY(!account().unopened);
    }

    // The coordinator cannot report yet what must be booked there, but the copy of the account has its currency.
    void a_lost_account_is_not_reopened_in_another_currency() {
        PatientCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(!pay_shop(live, "ONE").empty());
        for (const char* node : {"A", "T"}) QVERIFY(live.client().node(NodeId::of(node), NodeAction::crash, "Ana").ok());
        tests::remove_node_files(live.path(), "A");
        QVERIFY(live.client().node(NodeId::of("A"), NodeAction::restart, "Ana").ok());
        const auto open_in = [&](const char* currency) {
            return live.client().open_accounts(NodeId::of("A"),
                                               {{tests::mara_account, "Mara Lindholm", base::Currency::of(currency), 248000, -1}}, "Ana");
        };
        QVERIFY(!open_in("USD").ok());
        QVERIFY(open_in("EUR").ok());
        QVERIFY(live.client().node(NodeId::of("T"), NodeAction::restart, "Ana").ok());
        QTRY_COMPARE(live.posted(tests::mara_account), 236000);
    }

    // The node that began the payments has lost them too. Another branch knows the legs and the outcome of each.
    void another_branch_supplies_what_coordinator_and_participant_both_lost() {
        PatientCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(!pay_shop(live, "ONE").empty() && !pay_shop(live, "TWO").empty());
        QVERIFY(live.client().add_fault("crash before send COMMIT 1 of 3 at T", "Ana").ok());
        const auto open = live.client().submit(tests::story_payment("OPEN"), std::nullopt, Wait::decided);
        QVERIFY(open.ok());
        live.stop();
        tests::remove_node_files(live.path(), "T");
        tests::remove_node_files(live.path(), "A");
        QVERIFY(live.start().ok());
        QTRY_COMPARE_WITH_TIMEOUT(live.posted(tests::mara_account), -24000, patient_ms);  // its opening balance is lost
        QVERIFY(live.until(open->xid, [](const view::Transaction& t) {
            return t.orphaned && t.branch(NodeId::of("A")) && t.branch(NodeId::of("A"))->phase == view::BranchPhase::prepared;
        }));
        QCOMPARE(live.client().history(tests::mara_account)->account.held_minor, 12000);
        client::OrderRequest order;
        order.xid = open->xid;
        order.action = client::Action::force_commit;
        order.actor = "Ana";
        order.reason = "the customer was told that it is paid";
        const auto resolved = live.client().order(order);
        QVERIFY2(resolved.ok(), resolved.ok() ? "" : resolved.error().message.c_str());
        QTRY_COMPARE_WITH_TIMEOUT(live.posted(tests::mara_account), -36000, patient_ms);
        QTRY_COMPARE_WITH_TIMEOUT(live.posted(tests::shop_account), 31075 + 3 * 11940, patient_ms);
        live.stop();
        auto verdict = backup::verify(backup::logs_in(live.path()), {});
        QVERIFY(!verdict.whole() && !verdict.sums.empty());
        for (const auto& sum : verdict.sums) QCOMPARE(sum.known(), sum.currency != base::Currency::of("EUR"));
        QVERIFY(live.start().ok());
        QCOMPARE(live.posted(tests::mara_account), -36000);
        QCOMPARE(live.posted(tests::shop_account), 31075 + 3 * 11940);
        QVERIFY(live.client()
                    .open_accounts(NodeId::of("A"), {{tests::mara_account, "Mara Lindholm", base::Currency::of("EUR"), 248000, -1}}, "Ana")
                    .ok());
        QTRY_COMPARE_WITH_TIMEOUT(live.posted(tests::mara_account), 248000 - 36000, patient_ms);
        live.stop();
        verdict = backup::verify(backup::logs_in(live.path()), {});
        for (const auto& node : verdict.nodes) QVERIFY2(node.problems.empty(), node.problems.empty() ? "" : node.problems.front().c_str());
        for (const auto& sum : verdict.sums) QVERIFY(sum.agrees());
    }

    // While the other nodes keep running, a client still remembers the records of the lost file.
    void lost_bookings_are_not_shown_in_addition_to_repeated_ones() {
        PatientCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(!pay_shop(live, "ONE").empty() && !pay_shop(live, "TWO").empty());
        QVERIFY(live.client().node(NodeId::of("B"), NodeAction::crash, "Ana").ok());
        for (const char* tail : {"/B.db", "/B.db-wal", "/B.db-shm"}) std::filesystem::remove(live.path() + tail);
        QVERIFY(live.client().accept_loss(NodeId::of("B"), "the disk is gone, and there is no copy", "Ana").ok());
        QTRY_COMPARE_WITH_TIMEOUT(live.posted(tests::shop_account), 2 * 11940, patient_ms);
        // No payment has touched this one, so no other log knows of it.
        const auto untouched = live.client().history("LU449990000000471300");
        QVERIFY(untouched.ok() && untouched->account.unopened);
        QCOMPARE(untouched->account.posted_minor, 0);
        QVERIFY(live.client()
                    .open_accounts(NodeId::of("B"), {{tests::shop_account, "Velo Atelier", base::Currency::of("EUR"), 31075, -1}}, "Ana")
                    .ok());
        QTRY_COMPARE_WITH_TIMEOUT(live.posted(tests::shop_account), 31075 + 2 * 11940, patient_ms);
        QCOMPARE(live.client().history(tests::shop_account)->account.opening_minor, 31075);
        live.stop();
        const auto verdict = backup::verify(backup::logs_in(live.path()), {});
        QVERIFY2(verdict.problems.empty(), verdict.problems.empty() ? "" : verdict.problems.front().c_str());
        for (const auto& sum : verdict.sums) QVERIFY(sum.agrees());
        QVERIFY(live.start().ok());
        QCOMPARE(live.posted(tests::shop_account), 31075 + 2 * 11940);
        QCOMPARE(live.client().history(tests::shop_account)->account.opening_minor, 31075);
    }

    void two_nodes_whose_files_were_exchanged_stay_down_until_they_are_put_right() {
        PatientCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(!pay_shop(live, "BEFORE").empty());
        live.stop();
        const auto exchange = [&] {
            const std::string aside = live.path() + "/../aside";
            tests::copy_node_files(live.path(), aside, "A");
            tests::remove_node_files(live.path(), "A");
            for (const auto& [from, to] : {std::pair{live.path() + "/B", live.path() + "/A"}, std::pair{aside + "/A", live.path() + "/B"}})
                for (const char* tail : tests::node_file_tails)
                    if (std::filesystem::exists(from + tail)) std::filesystem::rename(from + tail, to + tail);
        };
        exchange();
        QVERIFY(live.start().ok());
        for (const char* node : {"A", "B"}) {
            QCOMPARE(tests::node_status(live, node).state, std::string("down"));
            QVERIFY2(tests::node_status(live, node).problem.find("contains the log of node") != std::string::npos,
                     tests::node_status(live, node).problem.c_str());
        }
        live.stop();
        exchange();
        QVERIFY(live.start().ok());
        QCOMPARE(live.posted(tests::mara_account), 236000);
        QVERIFY(!pay_shop(live, "AFTER").empty());
    }
};

INDOUBT_TEST(LostTest);
#include "lost_test.moc"
