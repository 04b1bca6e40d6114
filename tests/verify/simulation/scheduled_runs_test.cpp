// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=300
// Scheduled payments in simulated runs. They are stored where the decisions are stored, and are paid once whichever node crashes.
#include "engine/commit/etcd/store.h"
#include "support/nodes.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "verify/checks/check.h"
#include "verify/simulation/seed.h"
#include "verify/simulation/seed_payments.h"
#include "verify/simulation/world.h"

using namespace indoubt;
using namespace indoubt::simulation;
using events::Outcome;
using tests::A, tests::B, tests::T, tests::T2, tests::T3;

namespace {

constexpr std::int64_t midnight_ns = 20'000 * ms, opened = 100'000, a_rent = 100;

events::PaymentPtr rent(int number) {
    auto made = tests::transfer("rent-" + std::to_string(number), "A", "A-EUR-1", "B", "B-EUR-1", a_rent);
    made->execution_date = events::date_text(NodeClock::first_day + 1);
    return made;
}

struct DatedLife {
    World world;
    std::vector<runtime::OutAnswer> answers;
    static WorldSetup setup(const std::string& protocol, int faults) {
        WorldSetup setup;
        setup.participants = {A, B};
        setup.protocol.name = protocol;
        setup.faults = static_cast<std::uint32_t>(faults);
        setup.raft_compact_entries = 4;
        setup.raft_keep_entries = 8;
        setup.reports_failures = protocol == "etcd-2pc";  // as its leases do
        return setup;
    }
    explicit DatedLife(const std::string& protocol, int faults) : world(setup(protocol, faults)) {
        world.set_midnight(midnight_ns);
        for (const NodeId node : world.nodes()) world.start(node);
        for (const NodeId node : world.participants()) world.open_accounts(node, seed_accounts(node));
        world.run_until(500 * ms);
        if (protocol != "etcd-2pc") return;
        world.withdraw_scheduled("none", nullptr);  // The first request starts the election of an owner.
        world.run_until(1000 * ms);
    }
    NodeId owner() const {
        for (const NodeId node : world.managers())
            if (world.running(node) && world.core(node)->owns_schedule()) return node;
        return {};
    }
    void submit(int number) {
        world.submit(rent(number), std::nullopt, [this](const runtime::OutAnswer& answer) { answers.push_back(answer); });
        world.run_until(world.now_ns() + 500 * ms);
    }
    std::int64_t paid() const { return (opened - world.core(A)->books().ledger().find("A-EUR-1")->posted_minor) / a_rent; }
    std::size_t waiting(NodeId node) const { return world.core(node)->scheduled().waiting(); }
    QString broken() {
        checks::CheckContext context;
        context.managers = world.managers();
        context.healed_hlc = epoch_ns + midnight_ns;
        QString text;
        for (const auto& check : checks::check_all(world.trace(), context))
            if (!check.holds) text += QString::fromStdString(check.name + ": " + check.why + "\n");
        return text;
    }
};

}  // namespace

class ScheduledRunsTest : public QObject {
    Q_OBJECT
    static void replicated_protocols() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"raft-2pc", "etcd-2pc"}) QTest::newRow(protocol) << protocol;
    }

  private slots:
    void a_crash_of_all_nodes_loses_none_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("faults");
        QTest::newRow("2pc-pa") << "2pc-pa" << 0;
        QTest::newRow("3pc-e3pc") << "3pc-e3pc" << 0;
        QTest::newRow("etcd-2pc") << "etcd-2pc" << 1;
        QTest::newRow("paxos-commit") << "paxos-commit" << 1;
        QTest::newRow("raft-2pc") << "raft-2pc" << 1;
        QTest::newRow("raft-2pc alone") << "raft-2pc" << 0;
    }
    void a_crash_of_all_nodes_loses_none() {
        QFETCH(QString, protocol);
        QFETCH(int, faults);
        DatedLife life(protocol.toStdString(), faults);
        for (int number = 1; number <= 3; ++number) life.submit(number);
        QCOMPARE(life.answers.size(), std::size_t{3});
        for (const auto& answer : life.answers) QCOMPARE(answer.parked_until, std::string("2010-01-02"));
        life.world.withdraw_scheduled("rent-2", nullptr);
        QVERIFY(life.world.run_until(5000 * ms));
        for (const NodeId node : life.world.nodes()) life.world.snapshot(node);
        QVERIFY(life.world.run_until(6000 * ms));
        for (const NodeId node : life.world.nodes()) life.world.crash(node, "the power is gone");
        for (const NodeId node : life.world.nodes()) life.world.start(node);
        QVERIFY(life.world.run_until(midnight_ns - 1));
        QCOMPARE(life.paid(), 0);
        QVERIFY2(life.world.run_until(midnight_ns + 30'000 * ms), life.world.problem().c_str());
        QCOMPARE(life.paid(), 2);
        QCOMPARE(life.waiting(T), std::size_t{0});
        QCOMPARE(life.broken(), QString());
    }

    void the_next_leader_has_them_data() { replicated_protocols(); }
    void the_next_leader_has_them() {
        QFETCH(QString, protocol);
        DatedLife life(protocol.toStdString(), 1);
        for (int number = 1; number <= 3; ++number) life.submit(number);
        QCOMPARE(life.owner(), T);
        life.world.crash(T, "it stays away");
        QVERIFY(life.world.run_until(midnight_ns + 30'000 * ms));
        QVERIFY(life.owner() == T2 || life.owner() == T3);
        QCOMPARE(life.paid(), 3);
        QCOMPARE(life.waiting(life.owner()), std::size_t{0});
        QCOMPARE(life.broken(), QString());
    }

    void a_leader_that_fails_while_they_begin_pays_none_twice_data() { replicated_protocols(); }
    void a_leader_that_fails_while_they_begin_pays_none_twice() {
        QFETCH(QString, protocol);
        for (const std::int64_t after_ms : {1, 2, 3, 4, 5, 6, 8, 12, 20}) {
            DatedLife life(protocol.toStdString(), 1);
            for (int number = 1; number <= 5; ++number) life.submit(number);
            QVERIFY(life.world.run_until(midnight_ns + after_ms * ms));
            life.world.crash(life.owner(), "in the middle of it");
            QVERIFY(life.world.run_until(midnight_ns + 20'000 * ms));
            for (const NodeId node : life.world.managers()) life.world.start(node);
            QVERIFY(life.world.run_until(midnight_ns + 60'000 * ms));
            QCOMPARE(life.paid(), 5);
            QCOMPARE(life.broken(), QString());
        }
    }

    // The owner fails at every moment of an attempt. A bank is down, so its successor cannot find out with an attempt of its own.
    void a_payment_is_never_both_cancelled_and_paid_data() {
        QTest::addColumn<QString>("failure");
        for (const char* failure : {"crash", "suspension", "restart", "emptied etcd"}) QTest::newRow(failure) << failure;
    }
    void a_payment_is_never_both_cancelled_and_paid() {
        QFETCH(QString, failure);
        const NodeId store = commit::etcd::store_node();
        std::set<bool> seen;
        for (std::int64_t after_ns = 0; after_ns < 30 * ms; after_ns += ms / 2) {
            DatedLife life("etcd-2pc", 1);
            World& world = life.world;
            life.submit(1);
            QVERIFY(world.run_until(midnight_ns + after_ns));
            failure == "suspension" ? world.suspend(T) : world.crash(T, "in the middle of it");
            world.crash(A, "on the same host");
            if (failure == "restart") world.start(T);
            if (failure == "emptied etcd") {
                for (const NodeId node : {T2, T3}) world.crash(node, "etcd loses its data");
                QVERIFY(world.run_until(world.now_ns() + 100 * ms));
                world.disk(store).by_hand = true;
                world.cut_power(store, 0, world.disk(store).durable_lsn());
                world.disk(store).by_hand = false;
                for (const NodeId node : {store, T2, T3}) world.start(node);
            }
            bool cancelled = false;
            for (int i = 0; i < 10; ++i) {
                world.withdraw_scheduled("rent-1",
                                         [&](const auto& answer) { cancelled = cancelled || answer.code == base::ErrorCode::ok; });
                QVERIFY(world.run_until(world.now_ns() + 300 * ms));
            }
            QVERIFY(!life.owner().empty());
            if (failure != "emptied etcd") QCOMPARE(life.waiting(life.owner()), std::size_t{0});
            failure == "suspension" ? world.resume(T) : world.start(T);
            world.start(A);
            QVERIFY(world.run_until(midnight_ns + 60'000 * ms));
            if (cancelled || failure != "emptied etcd") QCOMPARE(life.paid(), cancelled ? 0 : 1);
            if (failure != "emptied etcd") QCOMPARE(life.broken(), QString());
            seen.insert(cancelled);
        }
        QCOMPARE(seen.size(), std::size_t{2});
    }

    void an_owner_that_loses_etcd_is_replaced() {
        DatedLife life("etcd-2pc", 1);
        life.submit(1);
        QCOMPARE(life.owner(), T);
        life.world.faults().add(*runtime::parse_fault("cut T and etcd"));
        QVERIFY(life.world.run_until(midnight_ns + 60'000 * ms));
        QVERIFY(life.owner() == T2 || life.owner() == T3);
        QCOMPARE(life.paid(), 1);
        QCOMPARE(life.waiting(T), std::size_t{0});
    }

    void a_replica_that_was_down_for_long_gets_them_data() { replicated_protocols(); }
    // The entries that it lacks have been compacted in all logs, so it is sent the waiting and the ended scheduled payments instead.
    void a_replica_that_was_down_for_long_gets_them() {
        QFETCH(QString, protocol);
        DatedLife life(protocol.toStdString(), 1);
        for (int number = 1; number <= 3; ++number) life.submit(number);
        QCOMPARE(life.waiting(T3), std::size_t{3});
        life.world.crash(T3, "it stays away for long");
        life.world.withdraw_scheduled("rent-2", nullptr);
        for (int number = 4; number <= 30; ++number) life.submit(number);
        life.world.start(T3);
        QVERIFY(life.world.run_until(life.world.now_ns() + 3000 * ms));
        QCOMPARE(life.waiting(T3), std::size_t{29});
        QVERIFY(life.world.core(T3)->scheduled().records() == life.world.core(T)->scheduled().records() ||
                life.waiting(T) == life.waiting(T3));
        // Alone with T2 it pays them all.
        life.world.snapshot(T3);
        QVERIFY(life.world.run_until(life.world.now_ns() + 500 * ms));
        life.world.crash(T3, "once more");
        life.world.start(T3);
        life.world.crash(T, "for good");
        QVERIFY(life.world.run_until(midnight_ns + 60'000 * ms));
        QCOMPARE(life.paid(), 29);
        QCOMPARE(life.broken(), QString());
    }

    void lack_of_funds_is_retried_until_the_day_ends_also_by_the_next_leader() {
        DatedLife life("raft-2pc", 1);
        for (const auto& [key, minor] : {std::pair("rent", opened + 500), std::pair("yacht", 10 * opened)}) {
            auto payment = tests::transfer(key, "A", "A-EUR-1", "B", "B-EUR-1", minor);
            payment->execution_date = events::date_text(NodeClock::first_day + 1);
            life.world.submit(payment, std::nullopt, nullptr);
        }
        QVERIFY(life.world.run_until(midnight_ns + 5000 * ms));
        QCOMPARE(life.waiting(T), std::size_t{2});
        life.world.crash(T, "it stays away");
        life.world.submit(tests::transfer("ping", "B", "B-EUR-1", "B", "B-EUR-2", 1), std::nullopt, nullptr);  // starts an election
        QVERIFY(life.world.run_until(midnight_ns + 60'000 * ms));
        QVERIFY(life.world.submit(tests::transfer("gift", "B", "B-EUR-1", "A", "A-EUR-1", 500), std::nullopt, nullptr));
        QVERIFY(life.world.run_until(midnight_ns + 70'000 * ms));
        QCOMPARE(life.world.core(A)->books().ledger().find("A-EUR-1")->posted_minor, 0);
        QCOMPARE(life.waiting(life.world.leader()), std::size_t{1});
        life.world.start(T);
        QVERIFY(life.world.run_until(midnight_ns + NodeClock::day_ns + 10'000 * ms));
        QCOMPARE(life.waiting(life.world.leader()), std::size_t{0});
    }

    // Quorum 3PC blocks a payment whose branches are tied one against one. It has begun, so it does not count as forgotten.
    void one_that_began_and_is_blocked_for_good_is_not_forgotten() {
        SeedOptions options;
        options.protocol = "3pc-quorum";
        const SeedReport report = run_seed(2'006'565, options);
        QVERIFY2(report.good(), report.failure().c_str());
    }
};

INDOUBT_TEST(ScheduledRunsTest);
#include "scheduled_runs_test.moc"
