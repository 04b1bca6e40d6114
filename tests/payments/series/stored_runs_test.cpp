// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=600
// Held payments and standing orders in the simulator, with a crash at each millisecond after a release and after midnight.
#include "events/series.h"
#include "support/nodes.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "verify/checks/check.h"
#include "verify/simulation/seed.h"
#include "verify/simulation/seed_payments.h"
#include "verify/simulation/world.h"

using namespace indoubt;
using namespace indoubt::simulation;
using events::RiskVerdict;

namespace {

struct StoredRun {
    static constexpr std::int64_t midnight_ns = 40'000 * ms, opened = 100'000;
    World world;
    bool from_queue = false;

    static WorldSetup setup(const QString& protocol, int faults) {
        WorldSetup setup;
        setup.participants = {tests::A, tests::B};
        setup.protocol.name = protocol.toStdString();
        setup.faults = static_cast<std::uint32_t>(faults);
        setup.raft_compact_entries = 4;
        setup.raft_keep_entries = 8;
        return setup;
    }
    StoredRun(const QString& protocol, int faults) : world(setup(protocol, faults)) {
        world.set_midnight(midnight_ns);
        for (const NodeId node : world.nodes()) world.start(node);
        for (const NodeId node : world.participants()) world.open_accounts(node, seed_accounts(node));
        run(250);
        world.withdraw_scheduled("none", nullptr);  // With etcd-2pc, the first request starts the election of the schedule's owner.
        run(250);
    }
    void run(std::int64_t duration_ms) { QVERIFY2(world.run_until(world.now_ns() + duration_ms * ms), world.problem().c_str()); }
    void submit(const std::string& key, std::int64_t minor, RiskVerdict verdict, bool daily = false) {
        auto payment = tests::transfer(key, "A", "A-EUR-1", "B", "B-EUR-1", minor);
        payment->assessment = std::make_shared<const events::Assessment>(events::Assessment{60, verdict});
        if (from_queue && !daily) payment->queued = std::make_shared<const events::QueuedRequest>(events::QueuedRequest{key});
        if (daily) {
            payment->execution_date = events::date_text(NodeClock::first_day);
            payment->recurrence =
                std::make_shared<const events::Recurrence>(events::Recurrence{events::Period::day, 0, 1, payment->execution_date});
        }
        world.submit(payment, std::nullopt, nullptr);
        run(200);
    }
    void crash_and_recover(bool all) {
        const NodeId leader = world.leader();
        for (const NodeId node : world.nodes())
            if (all || node == leader) world.crash(node, "killed by the test");
        run(2000);
        for (const NodeId node : world.nodes()) world.start(node);
        run(20'000);
    }
    std::int64_t paid() const { return opened - world.core(tests::A)->books().ledger().find("A-EUR-1")->posted_minor; }
    QString violations() {
        checks::CheckContext context;
        context.managers = world.managers();
        context.healed_hlc = epoch_ns + midnight_ns + 3000 * ms;
        QString text;
        for (const auto& check : checks::check_all(world.trace(), context))
            if (!check.holds) text += QString::fromStdString(check.name + ": " + check.why + "\n");
        return text;
    }
};

}  // namespace

class StoredRunsTest : public QObject {
    Q_OBJECT
  private slots:
    void each_is_paid_once_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("faults");
        QTest::addColumn<bool>("all");
        QTest::addColumn<int>("after_ms");
        for (const auto& [protocol, faults] :
             {std::pair("2pc-pa", 0), {"2pc-pc", 0}, {"3pc-e3pc", 0}, {"etcd-2pc", 1}, {"paxos-commit", 1}, {"raft-2pc", 1}})
            for (const bool all : {false, true})
                for (int after_ms = 0; after_ms <= 20; ++after_ms)
                    QTest::addRow("%s, %s, %d ms", protocol, all ? "all nodes" : "leader", after_ms)
                        << QString(protocol) << faults << all << after_ms;
    }
    // Each payment has its own decimal digit in the sum.
    void each_is_paid_once() {
        QFETCH(QString, protocol);
        QFETCH(int, faults);
        QFETCH(bool, all);
        QFETCH(int, after_ms);
        StoredRun run(protocol, faults);
        run.from_queue = after_ms % 3 == 2;
        run.submit("released", 1, RiskVerdict::review);
        run.submit("daily", 10, RiskVerdict::review, true);
        run.submit("rejected", 100, RiskVerdict::review);
        run.submit("unreviewed", 1000, RiskVerdict::review);
        run.submit("blocked", 10'000, RiskVerdict::reject, true);
        QCOMPARE(run.paid(), 0);

        // Only decisions without an answer are repeated, so an acknowledged one must be durable.
        std::set<std::string> unanswered{"released", "daily", "rejected"};
        const auto decide = [&] {
            for (const std::string& key : std::set(unanswered))
                run.world.review(key, key != "rejected", [&unanswered, key](const runtime::OutAnswer& answer) {
                    if (answer.code == base::ErrorCode::ok) unanswered.erase(key);
                });
        };
        decide();
        run.run(after_ms);
        run.crash_and_recover(all);
        run.submit("unreviewed", 1000, RiskVerdict::accept);  // It also makes an idle Raft group elect a leader.
        run.run(5000);
        decide();
        run.run(3000);
        run.world.review("rejected", true, nullptr);
        run.submit("rejected", 100, RiskVerdict::accept);
        run.submit("unreviewed", 1000, RiskVerdict::accept);
        run.submit("released", 1, RiskVerdict::review);
        QCOMPARE(run.paid(), 11);

        if (after_ms % 2 == 0)
            for (const NodeId node : run.world.nodes()) run.world.snapshot(node);
        QVERIFY(run.world.run_until(StoredRun::midnight_ns + after_ms * ms));
        run.crash_and_recover(all);
        QCOMPARE(run.paid(), 21);
        std::set<std::string> waiting;
        for (const NodeId node : run.world.managers())
            for (const auto& key : run.world.core(node)->scheduled().held_keys())
                if (const auto* entry = run.world.core(node)->scheduled().find(key); entry->waits())
                    waiting.insert(entry->scheduled->idempotency_key);
        QCOMPARE(waiting, (std::set<std::string>{"daily/from-2010-01-01/no-3", "unreviewed"}));
        QCOMPARE(run.violations(), QString());
    }

    void a_held_request_ends_at_its_expiry_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("faults");
        QTest::addColumn<QString>("variant");
        for (const auto& [protocol, faults] : {std::pair("2pc-pa", 0), {"etcd-2pc", 1}, {"paxos-commit", 1}, {"raft-2pc", 1}})
            for (const char* variant : {"due", "dated", "leader crashes", "all crash", "released"})
                QTest::addRow("%s, %s", protocol, variant) << QString(protocol) << faults << QString(variant);
    }
    void a_held_request_ends_at_its_expiry() {
        QFETCH(QString, protocol);
        QFETCH(int, faults);
        QFETCH(QString, variant);
        StoredRun run(protocol, faults);
        const auto expired = [&] {
            return std::ranges::any_of(run.world.trace(), [](const events::Event& event) {
                return event.record() && event.record()->parking && event.record()->parking->end == events::ParkedEnd::expired;
            });
        };
        auto payment = tests::transfer("held", "A", "A-EUR-1", "B", "B-EUR-1", 1);
        payment->assessment = std::make_shared<const events::Assessment>(events::Assessment{60, RiskVerdict::review});
        payment->queued = std::make_shared<const events::QueuedRequest>(events::QueuedRequest{"held", epoch_ns + 30'000 * ms});
        if (variant == "dated") payment->execution_date = events::date_text(NodeClock::first_day + 1);
        run.world.submit(payment, std::nullopt, nullptr);
        run.run(200);
        if (variant.contains("crash")) run.crash_and_recover(variant == "all crash");
        QVERIFY(run.world.run_until(29'000 * ms));
        QVERIFY(!expired());
        if (variant == "released") run.world.review("held", true, nullptr);
        run.run(3000);
        QCOMPARE(expired(), variant != "released");
        run.world.review("held", true, nullptr);
        run.run(30'000);
        QCOMPARE(run.paid(), variant == "released" ? 1 : 0);
        QCOMPARE(run.violations(), QString());
    }

    void only_the_exact_suffix_belongs_to_a_series() {
        QCOMPARE(events::series_key("a/b/from-2027-01-31/no-12"), std::string_view("a/b"));
        for (const std::string_view key : {"a/from-", "a/from-2027-01-31/no-", "a/from-2027-02-31/no-1", "a/from-2027-01-31/no-2/return/1"})
            QCOMPARE(events::series_key(key), key);
    }
};

INDOUBT_TEST(StoredRunsTest);
#include "stored_runs_test.moc"
