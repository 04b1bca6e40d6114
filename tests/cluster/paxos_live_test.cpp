// SPDX-License-Identifier: GPL-3.0-or-later
// A live cluster with three acceptors: payments are decided while any one manager is down, the coordinator included, and a client that
// asks again pays once.
#include "verify/checks/check.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using client::NodeAction;
using client::Wait;

class PaxosLiveTest : public QObject {
    Q_OBJECT
    // The others take over when no vote has come for prepare_timeout_ms, 10 s; what they do then takes as long as the machine needs.
    static constexpr int patience_ms = 120'000;

  private slots:
    void payments_are_decided_while_any_one_manager_is_down_data() {
        QTest::addColumn<QString>("protocol");
        QTest::newRow("paxos-commit") << "paxos-commit";
        QTest::newRow("paxos-commit-fast") << "paxos-commit-fast";
    }
    void payments_are_decided_while_any_one_manager_is_down() {
        QFETCH(QString, protocol);
        tests::LiveCluster live;
        cluster::ClusterOptions options = live.options();
        options.protocol = {protocol.toStdString(), false};
        options.faults = 1;
        QVERIFY(live.start(options).ok());
        const char* mara = "DE37900000010000471108";
        const std::int64_t before = live.posted(mara);
        const auto pays = [&](const std::string& key) { return live.client().submit(tests::story_payment(key, 1000, 10), std::nullopt, Wait::applied); };
        std::int64_t paid = 0;
        for (const char* name : {"", "T3", "T2"}) {
            if (*name) QVERIFY(live.client().node(NodeId::of(name), NodeAction::crash, "Ana").ok());
            const auto reply = pays(std::string("without-") + name);
            QVERIFY2(reply.ok() && reply->outcome == events::Outcome::commit, reply.ok() ? reply->text.c_str() : reply.error().message.c_str());
            paid += 1000;
            if (*name) QVERIFY(live.client().node(NodeId::of(name), NodeAction::restart, "Ana").ok());
        }
        QCOMPARE(live.posted(mara), before - paid);

        // T asks for votes and dies: the others decide without it.
        QVERIFY(live.client().add_fault("crash after receive YES at T", "Ana").ok());
        (void)live.client().submit(tests::story_payment("INV-2042", 1000, 10), std::nullopt, Wait::decided);
        QTRY_COMPARE_WITH_TIMEOUT(live.posted(mara), before - paid - 1000, patience_ms);
        auto info = live.client().info();
        QVERIFY(info.ok());
        QCOMPARE(info->nodes.front().state, std::string("down"));
        paid += 1000;
        // It comes back with or without its BEGIN: the same key is the same payment, whether this call is told of its end or waits for it.
        QVERIFY(live.client().node(NodeId::of("T"), NodeAction::restart, "Ana").ok());
        const auto again = pays("INV-2042");
        QVERIFY2(again.ok(), again.ok() ? "" : again.error().message.c_str());
        QCOMPARE(again->outcome, events::Outcome::commit);
        QCOMPARE(live.posted(mara), before - paid);
    }

    // No node more than two-phase commit has: two of the three acceptors live where the accounts are.
    void co_located_acceptors_decide_without_the_coordinator_and_stay_where_they_are() {
        tests::LiveCluster live;
        cluster::ClusterOptions options = live.options();
        options.protocol = {"paxos-commit", false};
        options.faults = 1;
        options.colocated = true;
        options.trace = cluster::TraceLevel::all;
        QVERIFY(live.start(options).ok());
        QCOMPARE(live.cluster().shape().members.size(), std::size_t{4});
        const char* mara = "DE37900000010000471108";
        const std::int64_t before = live.posted(mara);
        const auto paid = live.client().submit(tests::story_payment("INV-1", 1000, 10), std::nullopt, Wait::applied);
        QVERIFY(paid.ok() && paid->outcome == events::Outcome::commit);
        const auto refused = live.client().submit(tests::story_payment("INV-9", 9'999'900, 10), std::nullopt, Wait::applied);
        QVERIFY(refused.ok() && refused->refusal == events::Refusal::insufficient_funds);
        // What a branch and the acceptor beside it tell each other is no message, and no invariant is broken for want of one.
        for (const auto& xid : {paid->xid, refused->xid}) {
            auto events = live.client().timeline(xid);  // the last of them come behind the answer
            const auto delivered = [&] { return events = live.client().timeline(xid), events.ok() && events->size() > 30; };
            QTRY_VERIFY_WITH_TIMEOUT(delivered(), patience_ms);
            checks::CheckContext context;
            context.parts = true;
            context.managers = live.cluster().shape().managers();
            std::uint64_t checked = 0;
            for (const auto& result : checks::check_all(*events, context)) {
                QVERIFY2(result.holds, (result.name + ": " + result.why).c_str());
                checked += result.checked;
            }
            QVERIFY(checked > 10);
        }
        // A crash on receiving YES could be triggered by a late vote for an earlier payment.
        QVERIFY(live.client().add_fault("crash after send PREPARE 3 of 3 at T", "Ana").ok());
        (void)live.client().submit(tests::story_payment("INV-2", 1000, 10), std::nullopt, Wait::decided);
        QTRY_COMPARE_WITH_TIMEOUT(live.posted(mara), before - 2000, patience_ms);
        live.stop();

        options = live.options();  // says nothing of it: as in the directory
        QVERIFY(live.start(options).ok());
        QCOMPARE(live.cluster().shape().managers().size(), std::size_t{3});
        live.stop();
        options.faults = 0;
        const auto fewer = live.start(options);
        QVERIFY(!fewer.ok() && fewer.error().message.find("--faults 1") != std::string::npos);
        std::filesystem::remove(std::filesystem::path(live.path()) / "protocol");
        const auto forgotten = live.start(live.options());  // the logs themselves say it
        QVERIFY2(forgotten.ok(), forgotten.ok() ? "" : forgotten.error().message.c_str());
        QCOMPARE(live.cluster().shape().managers().size(), std::size_t{3});
        live.stop();
        options.faults = 1;
        options.colocated = true;
        const auto told = live.start(options);
        QVERIFY2(told.ok(), told.ok() ? "" : told.error().message.c_str());
        live.stop();

        // A start that is refused changes nothing for the next.
        tests::LiveCluster apart;
        options = apart.options();
        options.faults = 1;
        QVERIFY(apart.start(options).ok());
        apart.stop();
        options.colocated = true;
        QVERIFY(!apart.start(options).ok());
        QVERIFY(apart.start(apart.options()).ok());
    }
};
INDOUBT_TEST(PaxosLiveTest);
#include "paxos_live_test.moc"
