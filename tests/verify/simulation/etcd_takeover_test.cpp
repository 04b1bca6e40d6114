// SPDX-License-Identifier: GPL-3.0-or-later
// etcd-2pc in simulated time: takeovers, the fence, and an etcd that is unavailable or has lost its data.
#include "engine/commit/etcd/store.h"
#include "support/nodes.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "verify/checks/check.h"
#include "verify/simulation/explore_runs.h"
#include "verify/simulation/seed.h"
#include "verify/simulation/seed_payments.h"
#include "verify/simulation/world.h"
#include "view/advice/evidence.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/view.h"

using namespace indoubt;
using namespace indoubt::simulation;

class EtcdTakeoverTest : public QObject {
    Q_OBJECT
    using State = view::PaymentState;
    static constexpr base::NodeId store = commit::etcd::store_node();
    static constexpr base::Xid first{base::NodeId::of("T"), 1, 1};

    std::unique_ptr<World> m_world;
    std::vector<runtime::OutAnswer> m_answers;

    void run(std::int64_t duration_ms) { QVERIFY(m_world->run_until(m_world->now_ns() + duration_ms * ms)); }
    void fault(const std::string& rule) { m_world->faults().add(*runtime::parse_fault(rule)); }
    World::Answer collect() {
        return [this](const runtime::OutAnswer& answer) { m_answers.push_back(answer); };
    }
    void pay(const std::string& key = "first", const std::string& date = {}) {
        auto payment = std::make_shared<events::Payment>(*tests::transfer(key, "A", "A-EUR-1", "B", "B-EUR-1", 1));
        payment->execution_date = date;
        QVERIFY(m_world->submit(payment, std::nullopt, collect()));
    }
    void empty_the_store() {
        m_world->disk(store).by_hand = true;  // Only then does the disk lose the given records.
        m_world->cut_power(store, 0, m_world->disk(store).durable_lsn());
        m_world->disk(store).by_hand = false;
        m_world->start(store);
    }
    // As in a live cluster, where etcd has no events.
    std::vector<events::Event> node_events() const {
        std::vector<events::Event> trace = m_world->trace();
        std::erase_if(trace, [](const events::Event& event) { return event.node == store; });
        std::ranges::sort(trace, {}, events::position);
        return trace;
    }
    view::View folded() const {
        view::View result;
        for (const events::Event& event : node_events()) result.fold(event);
        return result;
    }
    State state() const { return folded().find(first)->state; }
    static std::string stored(const World& world) { return world.core(store)->instance({}, true)->describe(); }

  private slots:
    void init() {
        WorldSetup setup;
        setup.participants = {tests::A, tests::B};
        setup.protocol.name = "etcd-2pc";
        setup.faults = 1;
        setup.reports_failures = true;
        m_world = std::make_unique<World>(setup);
        m_world->set_midnight(1000 * ms);
        m_answers.clear();
        for (const base::NodeId node : m_world->nodes()) m_world->start(node);
        for (const base::NodeId node : m_world->participants()) m_world->open_accounts(node, seed_accounts(node));
        run(100);
    }
    void cleanup() {
        checks::CheckContext context;
        context.managers = m_world->managers();
        for (const auto& trace : {m_world->trace(), node_events()})
            for (const auto& check : checks::check_all(trace, context)) QVERIFY2(check.holds, check.why.english().c_str());
    }

    void another_coordinator_finishes_at_the_first_report_data() {
        QTest::addColumn<QString>("crash");
        QTest::addColumn<bool>("commits");
        QTest::newRow("not stored") << "crash before send ETCD-APPEND at T" << false;
        QTest::newRow("stored") << "crash before receive ETCD-REPLY at T" << true;
    }
    void another_coordinator_finishes_at_the_first_report() {
        QFETCH(QString, crash);
        QFETCH(bool, commits);
        fault(crash.toStdString());
        pay();
        run(100);
        QCOMPARE(state(), commits ? State::committed : State::aborted);
        pay();  // The retry goes to T2.
        run(100);
        QCOMPARE(m_answers.back().outcome, events::Outcome::commit);
        QCOMPARE(m_answers.back().xid == first, commits);
        m_world->start(tests::T);
        run(2000);
        QCOMPARE(stored(*m_world), "store, commits 0");
    }

    void a_wrongly_suspected_coordinator_is_fenced_and_restarts() {
        fault("hold ETCD-APPEND to etcd");
        pay();
        run(50);
        m_world->report_down(tests::A, tests::T);
        run(50);
        m_world->release_held(std::nullopt);
        m_world->faults().clear(std::nullopt);
        run(100);
        QCOMPARE(state(), State::aborted);
        QCOMPARE(m_answers.back().outcome, events::Outcome::abort);
        pay();
        run(100);
        QCOMPARE(m_answers.back().outcome, events::Outcome::commit);
        QVERIFY(m_answers.back().xid == base::Xid(tests::T, 2, 1));
    }

    void a_branch_that_is_cut_off_learns_an_abort_without_a_fence() {
        fault("drop any from A to T always");
        fault("drop ABORT from T to A always");
        pay();
        run(5000);
        QCOMPARE(state(), State::aborted);
        m_world->faults().clear(std::nullopt);
        pay();
        run(100);
        QCOMPARE(m_answers.back().outcome, events::Outcome::commit);
        QCOMPARE(m_world->core(tests::T)->incarnation(), 1U);
    }

    void a_proposed_commit_waits_for_etcd() {
        m_world->crash(store, base::verbatim("no majority"));
        pay();
        run(60'000);
        QVERIFY(m_answers.empty());
        QCOMPARE(state(), State::blocked);
        const view::View blocked = folded();
        QCOMPARE(advice::advise(blocked, *blocked.find(first)).ground, commit::Ground::only_store_knows);
        QCOMPARE(view::text(blocked, blocked.causes(m_world->last_hlc()).at(0)).english(),
                 "decisions cannot be stored in etcd: etcd is not responding");
        m_world->start(store);
        run(1000);
        QCOMPARE(state(), State::committed);
    }

    void new_payments_are_rejected_with_the_cause_until_a_write_succeeds() {
        pay();
        run(2000);
        commit::etcd::Reply full;
        full.failure = base::verbatim("etcd is full");
        m_world->hand_over({std::make_shared<const events::Message>(message_of(full, tests::T, 0)), {}});
        const auto answer_to = [&](const std::string& key) {
            runtime::Core core = *m_world->core(tests::T);
            runtime::Outputs outputs;
            core.step(runtime::Submit{1, tests::transfer(key, "A", "A-EUR-1", "B", "B-EUR-1", 1), std::nullopt}, 0, outputs);
            return std::get<runtime::OutAnswer>(outputs.at(0).body);
        };
        QCOMPARE(answer_to("second").refusal, events::Refusal::not_leader);
        QCOMPARE(answer_to("second").text.english(), "coordinator T cannot start payments: etcd is full");
        QCOMPARE(answer_to("first").outcome, events::Outcome::commit);
        run(100);
        QVERIFY(m_world->core(tests::T)->leadership().established);
    }

    void a_missing_head_never_means_abort() {
        fault("drop ETCD-REPLY to T");
        pay();
        run(100);
        empty_the_store();
        run(60'000);
        QVERIFY(folded().find(first)->branch(tests::A)->in_doubt());
        QCOMPARE(folded().find(first)->decision, events::Outcome::none);
        pay("second");
        run(100);
        QCOMPARE(m_answers.back().outcome, events::Outcome::commit);
    }

    void a_scheduled_payment_that_another_coordinator_committed_cannot_be_cancelled() {
        m_world->withdraw_scheduled("none", nullptr);  // This starts the election of the schedule's owner.
        run(100);
        pay("first", events::date_text(NodeClock::first_day + 1));
        fault("crash before receive ETCD-REPLY at T");
        run(2000);
        QCOMPARE(state(), State::committed);
        m_world->crash(tests::A, base::verbatim("killed"));
        m_world->start(tests::T);
        run(100);
        QVERIFY(m_world->withdraw_scheduled("first", collect()));
        run(100);
        QVERIFY(m_answers.back().code != base::ErrorCode::ok);
        QCOMPARE(m_world->core(tests::T)->scheduled().waiting(), 0U);
    }

    void decisions_are_batched_and_deleted_in_requests_that_etcd_accepts() {
        for (int i = 0; i < 450; ++i) {
            pay(std::to_string(i));
            if (i >= 300) run(2);
        }
        run(2000);
        std::size_t largest_batch = 0, largest_removal = 0;
        for (const events::Event& event : m_world->trace())
            if (const auto request = event.message() ? commit::etcd::request_in(*event.message()) : std::nullopt) {
                largest_batch = std::max(largest_batch, request->commits.size());
                largest_removal = std::max(largest_removal, request->removed.size());
            }
        QCOMPARE(largest_batch, commit::etcd::batch_commits_max);
        QCOMPARE(largest_removal, commit::etcd::removed_batches_max);
        QCOMPARE(stored(*m_world), "store, commits 0");
    }

    void random_faults_leave_nothing_in_etcd() {
        for (std::uint64_t seed = 1; seed <= 40; ++seed) {
            std::string left;
            SeedOptions options;
            options.protocol = "etcd-2pc";
            options.at_end = [&](const World& world) { left = stored(world); };
            const SeedReport report = run_seed(seed, options);
            QVERIFY2(report.good(), report.failure().c_str());
            QCOMPARE(left, "store, commits 0");
        }
    }

    void no_reachable_state_breaks_an_invariant_data() {
        QTest::addColumn<tests::Explored>("setup");
        QTest::newRow("one coordinator and a crash") << tests::Explored{"etcd-2pc", 2, 0, 1, 1};
        QTest::newRow("three coordinators") << tests::Explored{"etcd-2pc", 1, 1, 0, 0};
    }
    void no_reachable_state_breaks_an_invariant() {
        QFETCH(tests::Explored, setup);
        const auto explored = tests::run_exploration(setup);
        QVERIFY(explored.violations.empty());
        QVERIFY(explored.report.complete);
    }
};
INDOUBT_TEST(EtcdTakeoverTest);
#include "etcd_takeover_test.moc"
