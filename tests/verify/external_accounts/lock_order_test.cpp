// SPDX-License-Identifier: GPL-3.0-or-later
// Payments whose external branches all lock one hidden row, under each protocol that allows external accounts.
// ctest: label=simulation timeout=900
#include <map>

#include "support/nodes.h"
#include "support/transfer.h"
#include "verify/external_accounts/runs.h"
#include "verify/simulation/seed_payments.h"

using namespace indoubt;

class LockOrderTest : public QObject {
    Q_OBJECT
    static constexpr std::int64_t second = 1000 * simulation::ms;

    // B and C have external accounts. A's account takes one debit at a time.
    struct Cluster {
        simulation::World world{setup()};
        std::map<events::Refusal, int> answers;
        int submitted = 0;

        static simulation::WorldSetup setup() {
            QFETCH_GLOBAL(QString, protocol);
            simulation::WorldSetup setup;
            setup.participants = {tests::A, tests::B, tests::C};
            setup.external_accounts = {tests::B, tests::C};
            setup.protocol.name = protocol.toStdString();
            setup.faults = protocol.front().isDigit() ? 0 : 1;
            return setup;
        }
        Cluster() {
            for (const base::NodeId node : world.nodes()) world.start(node);
            world.open_accounts(tests::A, {{"hot", "Hot", base::Currency::of("EUR"), 1'000'000, -1, {}, true}});
            for (const base::NodeId node : setup().external_accounts) world.accounts(node)->row_lock_timeout_ns = second;
            run(5 * second);
        }
        void run(std::int64_t ns) { QVERIFY2(world.run_until(world.now_ns() + ns), world.problem().c_str()); }
        void pay(const char* from, const char* to) {
            const auto payment = tests::transfer("key-" + std::to_string(++submitted), from, "hot", to, "hot", 1);
            const auto count = [this, seen = false](const runtime::OutAnswer& answer) mutable {
                if (answer.outcome != events::Outcome::none && !std::exchange(seen, true)) ++answers[answer.refusal];
            };
            QVERIFY(world.submit(payment, std::nullopt, count));
        }
    };

  private slots:
    void initTestCase_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : tests::external_protocols) QTest::newRow(protocol) << protocol;
    }

    void a_burst_in_every_direction_commits_although_it_takes_longer_than_any_timeout() {
        constexpr std::array<std::pair<const char*, const char*>, 6> routes{
            {{"B", "C"}, {"C", "B"}, {"A", "B"}, {"A", "C"}, {"C", "A"}, {"B", "B"}}};
        Cluster cluster;
        for (int round = 0; round < 150; ++round)
            for (const auto& [from, to] : routes) cluster.pay(from, to);
        cluster.run(2 * second);
        QVERIFY(cluster.answers[events::Refusal::none] < cluster.submitted);
        cluster.run(60 * second);
        QCOMPARE(cluster.answers[events::Refusal::none], cluster.submitted);
        QCOMPARE(cluster.world.accounts(tests::B)->model().committed.size(), std::size_t{600});
    }

    void a_node_that_does_not_vote_holds_no_queue_back() {
        Cluster cluster;
        cluster.world.suspend(tests::B);
        for (int i = 0; i < 200; ++i) cluster.pay("C", "B");
        cluster.pay("A", "C");
        cluster.run(second);
        QCOMPARE(cluster.answers[events::Refusal::none], 1);
        cluster.run(4 * second);
        int answered = 0;
        for (const auto& [refusal, count] : cluster.answers) answered += count;
        QCOMPARE(answered, cluster.submitted);
        QCOMPARE(cluster.world.accounts(tests::C)->history().size(), std::size_t{1});  // Its turn never came for the others.
    }

    // The model's invariant "lock order" says that no branch prepares before the earlier ones have.
    void no_interleaving_leaves_the_order() {
        QFETCH_GLOBAL(QString, protocol);
        tests::verify_external_search(
            {.protocol = {protocol.toStdString()}, .participants = 2, .max_ballot = 1, .patient = true, .external_accounts = {{1, false}}});
    }
};

INDOUBT_TEST(LockOrderTest);
#include "lock_order_test.moc"
