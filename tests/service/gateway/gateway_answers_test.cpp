// SPDX-License-Identifier: GPL-3.0-or-later
// What a gateway shows of an etcd-2pc cluster in which a host fails.
#include "engine/commit/etcd/store.h"
#include "service/hub/folded.h"
#include "support/nodes.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "verify/simulation/explore_advisor_runs.h"
#include "verify/simulation/seed_payments.h"
#include "verify/simulation/world.h"
#include "view/advice/evidence.h"
#include "view/advice/remedy.h"
#include "view/fold/causes/reachability.h"
#include "view/script.h"
#include "view/summary/incidents.h"
#include "view/summary/steps.h"
#include "view/timeline/timeline_model.h"

using namespace indoubt;

class GatewayAnswersTest : public QObject {
    Q_OBJECT
    using Events = std::vector<events::Event>;
    using Kind = events::EventKind;
    static constexpr base::Xid xid{base::NodeId::of("T"), 1, 1};
    static constexpr std::int64_t second = 1'000'000'000;

    std::unique_ptr<simulation::World> m_world;

    void run() { QVERIFY(m_world->run_until(m_world->now_ns() + second / 10)); }
    void fault(const std::string& rule) { m_world->faults().add(*runtime::parse_fault(rule)); }
    void pay() {
        QVERIFY(m_world->submit(tests::transfer("key", "A", "A-EUR-1", "B", "B-EUR-1", 1), std::nullopt, [](const auto&) {}));
        run();
    }
    Events trace() const {
        Events all = m_world->trace();
        std::erase_if(all, [](const auto& event) { return event.node == commit::etcd::store_node(); });
        std::ranges::sort(all, {}, events::position);
        return all;
    }
    summary::Cluster cluster(Events marks) const { return {*tests::fold(trace()).shape(), std::move(marks)}; }
    std::string outages(Events marks) const {
        std::string text;
        for (const auto& one : cluster(std::move(marks)).breaks)
            text += one.kind + " " + std::to_string(one.since_hlc / second) + "-" + std::to_string(one.until_hlc / second) + ";";
        return text;
    }

  private slots:
    void init() {
        simulation::WorldSetup setup;
        setup.participants = {tests::A, tests::B};
        setup.protocol.name = "etcd-2pc";
        setup.faults = 1;
        m_world = std::make_unique<simulation::World>(setup);
        for (const base::NodeId node : m_world->nodes()) m_world->start(node);
        for (const base::NodeId node : m_world->participants()) m_world->open_accounts(node, simulation::seed_accounts(node));
        run();
    }

    // A host is reachable before its nodes have started.
    void a_payment_whose_begin_was_lost_in_a_kill_is_not_listed() {
        fault("crash before send PREPARE at T");
        pay();
        Events seen = trace();
        const auto begin = std::ranges::find_if(seen, [](const auto& event) { return event.xid == xid && event.record(); });
        QVERIFY(begin != seen.end());
        const std::int64_t hlc = begin->hlc;
        events::Event restart = view::synthetic_event(Kind::restart, tests::T, hlc + 5, {});
        restart.incarnation = 2;
        restart.lsn = begin->lsn - 1;
        seen.erase(begin + 1, seen.end());
        seen.push_back(view::unreachable_event(tests::T, "h1", hlc, hlc + 1));
        seen.push_back(view::synthetic_event(Kind::crash, tests::T, hlc + 2, {}));
        seen.push_back(view::reachable_event(tests::T, "h1", hlc + 3));
        seen.push_back(view::unreachable_event(tests::B, "h2", hlc, hlc + 4));
        seen.insert(seen.end(), 20'000, view::synthetic_event(Kind::timer, tests::A, hlc + 4, {}));  // The hub packs the payment.
        seen.push_back(restart);
        QCOMPARE(tests::fold(seen).find(xid)->state, view::PaymentState::preparing);  // B may have prepared.

        seen.push_back(view::reachable_event(tests::B, "h2", hlc + 6));
        QVERIFY(!tests::fold(seen).find(xid));
        operators::Folded folded;
        for (events::Event& event : seen) folded.fold(std::move(event));
        QVERIFY(folded.state().open().of(xid).empty());
    }

    void an_outage_is_reported_once() {
        const auto crash = [](std::int64_t hlc) { return view::synthetic_event(Kind::crash, tests::B, hlc, {}); };
        const auto lost = view::unreachable_event(tests::B, "h2", 10 * second, 10 * second);
        const auto back = view::reachable_event(tests::B, "h2", 20 * second);
        const auto restart = view::synthetic_event(Kind::restart, tests::B, 21 * second, {});
        QCOMPARE(outages({lost, back}), "node-unreachable 10-20;");
        QCOMPARE(outages({lost, crash(10 * second + 2), back, restart}), "node-down 10-21;");
        QCOMPARE(outages({lost, crash(15 * second), back, restart}), "node-unreachable 10-15;node-down 15-21;");
        QCOMPARE(outages({crash(5 * second), lost, back, restart}), "node-down 5-21;");
    }

    void a_fault_is_reported_where_it_acts() {
        for (const auto& [rule, node] : std::map<std::string, base::NodeId>{
                 {"crash before send YES at B", tests::B}, {"drop YES from A", tests::A}, {"drop YES", {}}}) {
            const auto known = cluster({view::synthetic_event(Kind::fault_on, tests::T, second, base::fault_rule(rule), {}, 1)});
            QVERIFY(summary::steps_of_nodes(known.marks, {0, 2 * second}).at(0).node == node);
            QVERIFY(summary::list_incidents(known, {0, 2 * second}).incidents.at(0).causes.at(0).node == node);
        }
    }

    void advice_names_the_missing_vote() {
        fault("drop PREPARE to B always");
        const auto lost = view::unreachable_event(tests::B, "h2", m_world->last_hlc(), m_world->last_hlc());
        pay();
        view::View seen = tests::fold(trace());
        seen.fold(lost);
        QCOMPARE(advice::advise(seen, *seen.find(xid)).ground, commit::Ground::abort_at_coordinator);
        seen.fold(view::unreachable_event(tests::T, "h1", seen.last_hlc(), seen.last_hlc()));
        const auto blind = advice::advise(seen, *seen.find(xid));
        QCOMPARE(blind.verdict, commit::Verdict::undetermined);
        QVERIFY(advice::reason_of(blind, false).english().starts_with("the vote of B is unknown"));
        QCOMPARE(advice::settled_by(blind).english(), "a response from T, or a NO vote from B");
    }

    void a_timeline_counts_forced_writes_with_and_without_a_trace() {
        pay();
        Events all = trace();
        const auto live = view::make_timeline(xid, all);
        QVERIFY(std::ranges::any_of(live.marks, [](const auto& mark) { return mark.label.english() == "COMMIT stored in etcd"; }));
        QCOMPARE(live.cost.forced_writes, 5U);  // 2N+1
        QCOMPARE(view::make_timeline(xid, m_world->trace()).cost.forced_writes, 5U);
        std::erase_if(all, [](const auto& event) { return event.kind != Kind::append; });
        for (events::Event& event : all) event.durable = false;
        QCOMPARE(view::make_timeline(xid, all).cost.forced_writes, 5U);
    }

    // An unreachable node shows every prefix of its log. A report is computed only if the search was complete.
    void advice_from_stale_mirrors_is_safe_in_every_state() {
        for (const std::uint32_t participants : {1U, 2U}) {
            auto setup = tests::watched_setup("etcd-2pc", participants, 1, 3);
            setup.restarts = participants == 1 ? 1 : 0;
            const auto report = simulation::explore::check_advisor(setup, {});
            QVERIFY2(report.computed, report.why_not.c_str());
            QCOMPARE(report.unsound, 0U);
            if (setup.restarts == 0) QCOMPARE(report.incomplete, 0U);
        }
    }
};

INDOUBT_TEST(GatewayAnswersTest);
#include "gateway_answers_test.moc"
