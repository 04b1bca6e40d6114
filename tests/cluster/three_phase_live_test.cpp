// SPDX-License-Identifier: GPL-3.0-or-later
// Classic three-phase commit in a live cluster: its coordinator dies, the cluster reports that, and the branches end the payment by
// themselves. It acts on reports alone: a coordinator that is only slow is waited for.
#include <atomic>

#include "cluster/inquiries.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "view/fold/causes/why.h"

using namespace indoubt;
using base::NodeId;
using client::NodeAction;
using client::Wait;

namespace {

constexpr const char* payer = "DE37900000010000471108";
constexpr std::int64_t amount = 1000;

std::string state_of(tests::LiveCluster& live, const char* name) {
    const auto info = live.client().info();
    for (const auto& node : info ? info->nodes : std::vector<client::NodeStatus>{})
        if (node.node == NodeId::of(name)) return node.state;
    return "unknown";
}

std::uint64_t in_doubt(tests::LiveCluster& live) {
    std::uint64_t sum = 0;
    const auto info = live.client().info();
    for (const auto& node : info ? info->nodes : std::vector<client::NodeStatus>{}) sum += node.in_doubt;
    return info ? sum : UINT64_MAX;
}

std::int64_t held(tests::LiveCluster& live) {
    const auto history = live.client().history(payer);
    return history ? history->account.held_minor : -1;
}

}  // namespace

class ThreePhaseLiveTest : public QObject {
    Q_OBJECT

    static bool started(tests::LiveCluster& live, std::int64_t prepare_timeout_ms = cluster::ClusterOptions().prepare_timeout_ms) {
        cluster::ClusterOptions options = live.options();
        options.protocol = {"3pc", false};
        options.prepare_timeout_ms = prepare_timeout_ms;
        return live.start(options).ok();
    }

  private slots:
    void branches_settle_by_themselves_when_the_coordinator_dies_data() {
        QTest::addColumn<QString>("rule");
        QTest::addColumn<bool>("commits");
        QTest::newRow("all have voted, none has heard PRE-COMMIT") << "crash before send PRE-COMMIT 1 of 3 at T" << false;
        QTest::newRow("one has heard PRE-COMMIT") << "crash after send PRE-COMMIT 1 of 3 at T" << true;
        QTest::newRow("all have heard PRE-COMMIT") << "crash after send PRE-COMMIT 3 of 3 at T" << true;
        QTest::newRow("the decision is on disk and nobody knows it") << "crash after force COMMIT at T" << true;
    }
    void branches_settle_by_themselves_when_the_coordinator_dies() {
        QFETCH(QString, rule);
        QFETCH(bool, commits);
        tests::LiveCluster live;
        QVERIFY(started(live));
        const std::int64_t before = live.posted(payer);
        QVERIFY(live.client().add_fault(rule.toStdString(), "Ana").ok());
        (void)live.client().submit(tests::story_payment("INV-2042", amount, 10), std::nullopt, Wait::decided);
        QTRY_COMPARE(state_of(live, "T"), std::string("down"));
        QTRY_COMPARE_WITH_TIMEOUT(in_doubt(live), std::uint64_t{0}, 5000);
        QTRY_COMPARE(held(live), std::int64_t{0});
        QCOMPARE(live.posted(payer), before - (commits ? amount : 0));
        QCOMPARE(state_of(live, "T"), std::string("down"));  // nobody had to wait for it

        QVERIFY(live.client().node(NodeId::of("T"), NodeAction::restart, "Ana").ok());
        const auto again = live.client().submit(tests::story_payment("INV-2043", amount, 10), std::nullopt, Wait::applied);
        QVERIFY2(again.ok() && again->outcome == events::Outcome::commit, again.ok() ? again->text.c_str() : again.error().message.c_str());
        QCOMPARE(live.posted(payer), before - (commits ? 2 : 1) * amount);
    }

    // A leads the termination, being first, and dies too: B is told, and goes on.
    void the_next_branch_takes_over_when_the_first_dies_as_well() {
        tests::LiveCluster live;
        QVERIFY(started(live));
        const std::int64_t shop = live.posted("LU289990000000471200");
        QVERIFY(live.client().add_fault("crash after send PRE-COMMIT 3 of 3 at T", "Ana").ok());
        QVERIFY(live.client().add_fault("crash before send STATE-REQUEST at A", "Ana").ok());
        (void)live.client().submit(tests::story_payment("INV-2042", amount, 10), std::nullopt, Wait::decided);
        QTRY_COMPARE(state_of(live, "A"), std::string("down"));
        QTRY_COMPARE_WITH_TIMEOUT(live.posted("LU289990000000471200"), shop + amount - 10, 5000);
        QVERIFY(live.client().node(NodeId::of("A"), NodeAction::restart, "Ana").ok());  // it only asks, and learns
        QTRY_COMPARE_WITH_TIMEOUT(in_doubt(live), std::uint64_t{0}, 5000);
        QTRY_COMPARE(held(live), std::int64_t{0});
    }

    void a_partition_splits_only_the_classic_protocol_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"3pc", "3pc-quorum"}) QTest::newRow(protocol) << protocol;
    }
    void a_partition_splits_only_the_classic_protocol() {
        QFETCH(QString, protocol);
        const bool splits = protocol == "3pc";
        tests::LiveCluster live;
        cluster::ClusterOptions options = live.options();
        options.protocol = {protocol.toStdString(), false};
        QVERIFY(live.start(options).ok());
        const std::int64_t before = live.posted(payer);
        // A stays prepared, because it misses both PRE-COMMIT and the decision of a quorum.
        for (const char* rule : {"drop PRE-COMMIT to A always", "drop COMMIT to A always", "drop STATE-REPORT to A always"})
            QVERIFY(live.client().add_fault(rule, "Ana").ok());
        const auto paid = live.client().submit(tests::story_payment("INV-2042", amount, 10), std::nullopt, Wait::none);
        QVERIFY(paid.ok());
        const auto is = [](const view::Transaction& tx, const char* node, std::string_view state) {
            return tx.branch(NodeId::of(node)) && tx.branch(NodeId::of(node))->state() == state;
        };
        QVERIFY(live.until(paid->xid, [&](const auto& tx) { return is(tx, "B", splits ? "pre-committed" : "committed"); }));
        QVERIFY(!live.client().add_fault("partition A from T,Z", "Ana").ok());
        QVERIFY(live.client().add_fault("partition A from T,B,C", "Ana").ok());
        QVERIFY(live.until(paid->xid, [&](const auto& tx) {
            return is(tx, "B", "committed") && (splits ? is(tx, "A", "aborted") : tx.state == view::PaymentState::blocked);
        }, 20'000));

        QVERIFY(live.client().clear_faults(std::nullopt, "Ana").ok());
        QTRY_COMPARE_WITH_TIMEOUT(in_doubt(live), std::uint64_t{0}, 20'000);
        QTRY_COMPARE(live.posted(payer), before - (splits ? 0 : amount));
        QCOMPARE(live.show(paid->xid)->contradictory(), splits);
        if (splits) QCOMPARE(view::why(*live.show(paid->xid), {}).english(), std::string("mixed outcome: B, C committed, but A aborted"));
        const auto next = live.client().submit(tests::story_payment("INV-2043", amount, 10), std::nullopt, Wait::applied);
        QVERIFY(next.ok() && next->outcome == events::Outcome::commit);
        for (const char* node : {"T", "A", "B", "C"}) QCOMPARE(state_of(live, node), std::string("up"));
    }

    void a_coordinator_that_is_only_suspended_is_not_reported_and_is_waited_for() {
        tests::LiveCluster live;
        QVERIFY(started(live, 600'000));
        const std::int64_t before = live.posted(payer);
        QVERIFY(live.client().add_fault("hold YES from C to T", "Ana").ok());
        std::atomic<bool> told{false};
        auto session = live.client().submit_session();
        session->submit(tests::story_payment("INV-2042", amount, 10), Wait::applied, [&](const base::Result<client::SubmitReply>&) { told = true; });
        QTRY_COMPARE(in_doubt(live), std::uint64_t{3});
        const auto xid = live.client().resolve_reference("INV-2042");
        QVERIFY2(xid.ok(), xid.ok() ? "" : xid.error().message.c_str());
        QVERIFY(live.client().node(NodeId::of("T"), NodeAction::pause, "Ana").ok());
        QVERIFY(tests::until_branches_ask_again(live, *xid));
        QCOMPARE(in_doubt(live), std::uint64_t{3});
        QCOMPARE(held(live), amount);
        QVERIFY(live.client().node(NodeId::of("T"), NodeAction::resume, "Ana").ok());
        QVERIFY(live.client().clear_faults(std::nullopt, "Ana").ok());
        QTRY_COMPARE_WITH_TIMEOUT(live.posted(payer), before - amount, 5000);
        QTRY_VERIFY(told.load());
    }
};
INDOUBT_TEST(ThreePhaseLiveTest);
#include "three_phase_live_test.moc"
