// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=300
// Paid keys are remembered permanently, with every way of storing decisions, across snapshots, crashes of all nodes and years. They can
// also be rebuilt from the records alone, as a log that is older than its index requires.
#include "engine/runtime/digest.h"
#include "engine/runtime/paid_reader.h"
#include "support/nodes.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "verify/simulation/seed.h"
#include "verify/simulation/seed_payments.h"

using namespace indoubt;
using namespace indoubt::simulation;
using events::Outcome;
using tests::A, tests::B;

namespace {

events::PaymentPtr transfer_of(int number) { return tests::transfer("key-" + std::to_string(number), "A", "A-EUR-1", "B", "B-EUR-1", 100); }

// All records of a node that survived its crashes.
std::vector<const events::Event*> log_of(const std::vector<events::Event>& trace, NodeId node) {
    std::vector<const events::Event*> log;
    for (const auto& event : trace) {
        if (event.node != node) continue;
        if (event.kind == events::EventKind::restart) log.resize(std::min<std::size_t>(log.size(), event.lsn));
        if (event.kind != events::EventKind::append) continue;
        log.resize(event.lsn - 1);
        log.push_back(&event);
    }
    return log;
}

// The payments that this node knows as paid, by key.
std::map<base::Digest128, base::Xid> known(World& world, NodeId node) {
    std::map<base::Digest128, base::Xid> keys;
    for (const auto& [key, paid] : world.disk(node).paid()) keys[key] = paid.xid;
    if (const auto* core = world.core(node))
        for (const auto& paid : core->keys().sorted()) keys[paid.key] = paid.xid;
    return keys;
}

}  // namespace

class PaidForGoodTest : public QObject {
    Q_OBJECT
  private slots:
    void nothing_is_paid_again_after_years_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("faults");
        QTest::newRow("2pc-pa") << "2pc-pa" << 0;
        QTest::newRow("paxos-commit") << "paxos-commit" << 1;
        QTest::newRow("raft-2pc") << "raft-2pc" << 1;
    }
    void nothing_is_paid_again_after_years() {
        QFETCH(QString, protocol);
        QFETCH(int, faults);
        for (std::uint64_t seed = 1; seed <= 5; ++seed) {
            WorldSetup setup;
            setup.participants = {A, B};
            setup.protocol.name = protocol.toStdString();
            setup.faults = static_cast<std::uint32_t>(faults);
            setup.seed = seed;
            setup.busy_index = true;
            setup.raft_compact_entries = 4;
            World world(setup);
            for (const NodeId node : world.nodes()) world.start(node);
            for (const NodeId node : world.participants()) world.open_accounts(node, seed_accounts(node));
            QVERIFY(world.run_until(300 * ms));
            for (int years = 0; years < 3; ++years) {
                int paid = 0, reported = 0;
                for (int number = 1; number <= 12; ++number) {
                    QVERIFY(world.submit(transfer_of(number), std::nullopt, [&](const runtime::OutAnswer& answer) {
                        if (!answer.applied) return;
                        ++reported;
                        if (answer.outcome == Outcome::commit && !answer.duplicate) ++paid;
                    }));
                    QVERIFY(world.run_until(world.now_ns() + 1500 * ms));
                }
                QCOMPARE(reported, 12);
                QCOMPARE(paid, years == 0 ? 12 : 0);
                QCOMPARE(world.core(A)->books().ledger().find("A-EUR-1")->posted_minor, std::int64_t{100'000 - 12 * 100});
                for (const NodeId node : world.nodes()) world.snapshot(node);
                QVERIFY(world.run_until(world.now_ns() + 2000 * ms));
                for (const NodeId node : world.nodes()) world.crash(node, "killed");
                for (const NodeId node : world.nodes()) {
                    world.clock(node).skew_ns += 365LL * 24 * 60 * 60 * 1'000'000'000;
                    world.start(node);
                }
                QVERIFY(world.run_until(world.now_ns() + 3000 * ms));
            }
        }
    }

    void the_records_give_the_same_keys_as_the_core_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* name : {"2pc", "2pc-pa", "2pc-pc", "3pc-e3pc", "paxos-commit", "paxos-commit-fast", "raft-2pc", "etcd-2pc"})
            QTest::newRow(name) << name;
    }
    void the_records_give_the_same_keys_as_the_core() {
        QFETCH(QString, protocol);
        std::size_t compared = 0;
        for (std::uint64_t seed = 1; seed <= 40; ++seed) {
            SeedOptions options;
            options.protocol = protocol.toStdString();
            options.at_end = [&](World& world) {
                for (const NodeId node : world.nodes()) {
                    if (!world.core(node)) continue;
                    const auto keys = known(world, node);
                    std::map<base::Digest128, base::Xid> reported;
                    std::vector<ports::Paid> found;
                    const auto read = runtime::read_paid(world.core(node)->config());
                    for (const auto* event : log_of(world.trace(), node)) read(*event, found);
                    for (const auto& paid : found) {
                        const auto at = keys.find(paid.key);
                        QVERIFY2(at != keys.end() && at->second == paid.xid,
                                 qPrintable(QString("seed %1: %2").arg(seed).arg(paid.xid.text().c_str())));
                        reported.emplace(paid.key, paid.xid);
                        ++compared;
                    }
                    if (protocol == "raft-2pc") continue;  // the group replays the entries that its log has not compacted yet
                    for (const auto& [key, xid] : keys) {
                        const bool moved = std::any_of(world.trace().begin(), world.trace().end(), [&, xid = xid](const auto& event) {
                            return event.record() && event.xid == xid && event.record()->kind == events::RecordKind::decision &&
                                   event.record()->outcome == Outcome::commit;
                        });
                        QVERIFY2(reported.contains(key) || !moved, qPrintable(QString("seed %1: %2").arg(seed).arg(xid.text().c_str())));
                    }
                }
            };
            const auto report = run_seed(seed, options);
            QVERIFY2(report.good(), report.failure().c_str());
        }
        QVERIFY(compared > 100);
    }
};

INDOUBT_TEST(PaidForGoodTest);
#include "paid_for_good_test.moc"
