// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=900
// Requests from a queue in simulated clusters: each gets one final answer, which agrees with what the banks have booked.
#include <deque>
#include <set>

#include "engine/runtime/digest.h"
#include "support/nodes.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "verify/simulation/seed.h"
#include "verify/simulation/seed_payments.h"

using namespace indoubt;
using namespace indoubt::simulation;
using events::ParkedEnd;
using tests::A, tests::B, tests::T;

namespace {

constexpr std::int64_t opening_minor = 100'000;

events::PaymentPtr queued(events::Payment payment, std::int64_t expires_ns = 0, bool rejected = false) {
    events::QueuedRequest request{runtime::request_digest(payment), expires_ns == 0 ? 0 : epoch_ns + expires_ns};
    if (rejected) {
        request.refusal = events::Refusal::unknown_account;
        request.rejection = base::verbatim("no such account");
        payment.legs.clear();
    }
    payment.queued = std::make_shared<const events::QueuedRequest>(std::move(request));
    return std::make_shared<const events::Payment>(std::move(payment));
}

events::Payment invoice(std::int64_t minor = 100) { return *tests::transfer("invoice", "A", "A-EUR-1", "B", "B-EUR-1", minor); }

struct QueueCluster {
    World world;

    static WorldSetup setup() {
        QFETCH_GLOBAL(QString, protocol);
        WorldSetup setup;
        setup.participants = {A, B};
        setup.protocol.name = protocol.toStdString();
        setup.faults = protocol.front().isDigit() ? 0 : 1;
        setup.reports_failures = true;
        return setup;
    }
    QueueCluster() : world(setup()) {
        start_all();
        for (const NodeId node : world.participants()) world.open_accounts(node, seed_accounts(node));
        run(250 * ms);
        world.withdraw_scheduled("none", nullptr);  // With etcd-2pc, the first request starts the election of the schedule's owner.
        run(250 * ms);
    }
    void run(std::int64_t ns) { QVERIFY2(world.run_until(world.now_ns() + ns), world.problem().c_str()); }
    void start_all() {
        for (const NodeId node : world.nodes()) world.start(node);
    }
    void restart(bool from_snapshot) {
        for (const NodeId node : world.managers())
            if (from_snapshot) world.snapshot(node);
        run(1000 * ms);
        for (const NodeId node : world.managers()) world.crash(node, "power failure");
        start_all();
        run(30'000 * ms);
    }
    runtime::OutAnswer send(const events::PaymentPtr& payment) {
        auto answer = std::make_shared<runtime::OutAnswer>();
        for (int i = 0; i < 10 && !world.submit(payment, std::nullopt, [answer](const runtime::OutAnswer& one) { *answer = one; }); ++i)
            run(1000 * ms);
        run(1000 * ms);
        return *answer;
    }
    std::int64_t debited() const { return opening_minor - world.core(A)->books().ledger().find("A-EUR-1")->posted_minor; }
    ParkedEnd end() const {
        const auto* entry = world.core(T)->scheduled().find(runtime::key_digest("invoice"));
        return !entry ? ParkedEnd::started : entry->over ? entry->over->parking->end : ParkedEnd::none;
    }
};

// Delivers each request until it is acknowledged, and sometimes again afterwards. Each request pays into an account of its own.
class SimulatedBroker {
  public:
    explicit SimulatedBroker(std::uint64_t seed) : m_prng(seed) {}

    void plan(World& world) {
        std::vector<events::AccountLine> accounts;
        for (int i = 0; i < 10; ++i) {
            const std::string key = "queued-" + std::to_string(i);
            accounts.push_back({key, "Payee", base::Currency::of("EUR"), 0, -1});
            const std::int64_t at_ns = m_prng.between(150, 4000) * ms;
            Request& request = m_requests.emplace_back();
            request.payment = *tests::transfer(key, "A", "A-EUR-2", "B", key.c_str(), m_prng.between(100, 9000));
            if (m_prng.chance(400)) request.expires_ns = at_ns + m_prng.between(0, 800) * ms;
            world.scheduler().at(at_ns, [this, &world, &request] { deliver(world, request); });
            if (m_prng.chance(150))
                world.scheduler().at(at_ns + m_prng.between(0, 500) * ms, [&world, key] { world.withdraw_scheduled(key, nullptr); });
        }
        world.open_accounts(B, std::move(accounts));
    }

    // Returns the first problem, and counts how the requests ended.
    std::string verify(World& world, std::map<ParkedEnd, int>& ends) const {
        world.run_until_quiet(world.now_ns() + 1'800'000 * ms);
        for (const auto& event : world.trace())  // An operator who forces a branch can contradict any answer.
            if (event.record() && event.record()->kind == events::RecordKind::heuristic) return {};
        for (const NodeId node : {A, B})  // Quorum 3PC can block a payment permanently.
            if (world.protocol().name == "3pc-quorum" && !world.core(node)->describe().empty()) return {};
        for (const Request& request : m_requests) {
            const std::string& key = request.payment.idempotency_key;
            ParkedEnd end = ParkedEnd::started;
            for (const NodeId node : world.managers())
                if (const auto* entry = world.core(node)->scheduled().find(runtime::key_digest(key)); entry && entry->over)
                    end = entry->over->parking->end;
            const auto* account = world.core(B)->books().ledger().find(key);
            const std::int64_t received = account ? account->posted_minor : 0;
            if (received != (end == ParkedEnd::started ? request.payment.amount.minor : 0))
                return key + " is " + std::string(word(end)) + ", but its payee has " + std::to_string(received);
            if (request.dead_letter) return key + " became a dead letter";
            ++ends[end];
        }
        return {};
    }

  private:
    struct Request {
        events::Payment payment;
        std::int64_t expires_ns = 0;
        int deliveries = 0;
        bool acknowledged = false, dead_letter = false;
    };

    void deliver(World& world, Request& request) {
        const bool rejected = ++request.deliveries == 1 && m_prng.chance(150);  // Admission may judge a later delivery differently.
        world.submit(queued(request.payment, request.expires_ns, rejected), std::nullopt, [&request](const runtime::OutAnswer& answer) {
            request.acknowledged |= answer.code == base::ErrorCode::ok;
            request.dead_letter |= answer.code == base::ErrorCode::invalid_argument;
        });
        world.scheduler().after(m_prng.between(1, 1000) * ms, [this, &world, &request] {
            if (request.acknowledged ? m_prng.chance(500) : request.deliveries < 100) deliver(world, request);
        });
    }

    base::Prng m_prng;
    std::deque<Request> m_requests;
};

}  // namespace

class QueuedRequestsTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* name :
             {"2pc", "2pc-pa", "2pc-pc", "3pc", "3pc-quorum", "3pc-e3pc", "paxos-commit", "paxos-commit-fast", "raft-2pc", "etcd-2pc"})
            QTest::newRow(name) << name;
    }

    void a_rejection_is_final_after_funds_arrive_and_after_restarts() {
        QueueCluster cluster;
        const events::Payment payment = invoice(opening_minor + 1);
        QVERIFY(!cluster.send(queued(payment)).parked_until.empty());
        QCOMPARE(cluster.end(), ParkedEnd::refused);
        cluster.send(tests::transfer("gift", "B", "B-EUR-1", "A", "A-EUR-1", 500));
        for (const bool from_snapshot : {false, true}) {
            cluster.restart(from_snapshot);
            QCOMPARE(cluster.send(queued(payment)).refusal, events::Refusal::insufficient_funds);
            QCOMPARE(cluster.send(std::make_shared<const events::Payment>(payment)).refusal, events::Refusal::insufficient_funds);
            QCOMPARE(cluster.send(queued(invoice())).code, base::ErrorCode::invalid_argument);
        }
        QCOMPARE(cluster.debited(), -500);
    }

    void a_rejection_at_admission_is_final() {
        QueueCluster cluster;
        cluster.send(queued(invoice(), 0, true));
        cluster.restart(true);
        QCOMPARE(cluster.send(queued(invoice())).refusal, events::Refusal::unknown_account);
        QCOMPARE(cluster.debited(), 0);
    }

    void a_request_waits_for_a_bank_and_ignores_the_rejection_of_a_redelivery() {
        QueueCluster cluster;
        cluster.world.crash(B, "maintenance");
        cluster.send(queued(invoice()));
        QVERIFY(cluster.send(queued(invoice(), 0, true)).duplicate);
        cluster.restart(false);
        QCOMPARE(cluster.debited(), 100);
        QCOMPARE(cluster.send(queued(invoice())).outcome, events::Outcome::commit);
        QCOMPARE(cluster.debited(), 100);
    }

    void a_request_expires_on_time_while_a_bank_is_down() {
        for (const std::int64_t expires_ns : {700'000 * ms, std::int64_t{0}}) {
            QueueCluster cluster;
            cluster.world.crash(B, "maintenance");
            cluster.run(5000 * ms);
            cluster.send(queued(invoice(), expires_ns));
            cluster.run((expires_ns != 0 ? expires_ns : 2 * NodeClock::day_ns) - cluster.world.now_ns() - ms);
            QCOMPARE(cluster.end(), ParkedEnd::none);
            cluster.run(2000 * ms);
            QCOMPARE(cluster.end(), ParkedEnd::expired);
        }
    }

    void a_request_that_commits_while_its_coordinator_is_down_does_not_expire() {
        std::set<std::int64_t> results;
        for (std::int64_t crash_ns = 0; crash_ns < 30 * ms; crash_ns += ms / 4) {
            QueueCluster cluster;
            const auto payment = queued(invoice(), cluster.world.now_ns() + 30 * ms);
            cluster.world.submit(payment, std::nullopt, nullptr);
            cluster.run(crash_ns);
            cluster.world.crash(T, "power failure");
            cluster.run(30'000 * ms);
            cluster.start_all();
            cluster.run(30'000 * ms);
            cluster.send(payment);
            QCOMPARE(cluster.end(), cluster.debited() == 100 ? ParkedEnd::started : ParkedEnd::expired);
            results.insert(cluster.debited());
        }
        QCOMPARE(results, (std::set<std::int64_t>{0, 100}));
    }

    void the_invariant_detects_a_rejected_request_that_is_paid() {
        QueueCluster cluster;
        cluster.send(queued(invoice()));
        auto trace = cluster.world.take_trace();
        for (events::Event& event : trace) {
            if (!event.record() || event.record()->kind != events::RecordKind::scheduled_over) continue;
            event.payload = events::RecordPtr(events::end_after_loss(*event.record(), {}));
        }
        checks::CheckContext context;
        context.managers = cluster.world.managers();
        const auto results = checks::check_all(trace, context);
        QVERIFY(std::ranges::any_of(results, [](const auto& check) { return check.name == "Parked payments" && !check.holds; }));
    }

    void seeded_runs_with_faults_answer_each_request_once() {
        QFETCH_GLOBAL(QString, protocol);
        const auto seeds = static_cast<std::uint64_t>(std::max(40, qEnvironmentVariableIntValue("INDOUBT_QUEUE_SEEDS")));
        std::map<ParkedEnd, int> ends;
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            SimulatedBroker broker(seed);
            std::string problem;
            SeedOptions options;
            options.protocol = protocol.toStdString();
            options.plan_more = [&](World& world) { broker.plan(world); };
            options.at_end = [&](World& world) { problem = broker.verify(world, ends); };
            const SeedReport report = run_seed(seed, options);
            QVERIFY2(report.good() && problem.empty(), ("seed " + std::to_string(seed) + ": " + problem + "\n" + report.failure()).c_str());
        }
        for (const ParkedEnd end : {ParkedEnd::started, ParkedEnd::refused, ParkedEnd::expired}) QVERIFY(ends[end] > 0);
    }
};

INDOUBT_TEST(QueuedRequestsTest);
#include "queued_requests_test.moc"
