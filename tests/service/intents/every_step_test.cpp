// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=600
// Commits or rolls back all branches through the real action pipeline on the simulator, with a crash after every step of the scheduler.
// One bank crashes, or every node together with the service. The logs on the simulated disks are the oracle.
#include <QTemporaryDir>
#include <QTest>
#include <algorithm>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/reason_code.h"
#include "events/compensation.h"
#include "model/simulated/simulated_host.h"
#include "service/actions/action_pipeline.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "view/advice/customer.h"
#include "view/queries/payment_status.h"

using namespace indoubt;

namespace {

using base::NodeId;
using events::Outcome;
using events::RecordKind;
using simulation::ms;
using Nodes = std::set<NodeId>;

Nodes nodes_of(const std::string& names) {
    Nodes nodes;
    for (const char name : names) nodes.insert(NodeId::of(std::string(1, name)));
    return nodes;
}

struct Incident {
    const char* fault;
    bool coordinator_down, forces;
    Outcome wanted, decided;  // `decided`: by the coordinator, once it is back
    bool needs_approval = false;
};

// What the disks say about the payment.
struct Logged {
    std::optional<std::int64_t> intent_hlc;
    std::map<NodeId, std::vector<events::Event>> forced;
    std::map<NodeId, Outcome> outcome;  // the first one at each bank
    std::size_t damaged = 0, compensated = 0, forgotten = 0;
    bool closing = false;
};

class IntentRun {
  public:
    explicit IntentRun(const Incident& incident) : m_incident(incident) {
        if (incident.needs_approval) m_users.restore({{}, {{100, base::Currency::of("EUR")}}});
        start({});
        const auto payment = tests::transfer("INV-1", "A", "1001", "B", "1002", 12'000);
        payment->legs.back().amount.minor -= 60;
        payment->legs.push_back({NodeId::of("C"), events::LegKind::fee, "1003", {60, payment->amount.currency}});
        for (const events::Leg& leg : payment->legs)
            m_host
                ->open_accounts(leg.node, {{leg.account, "Mara", leg.amount.currency, 50'000}}, {"ana", {}, {}, {}, {}}, [](const auto&) {})
                .value();
        m_host->add_fault(incident.fault, {}).value();
        runtime::Submit submit;
        submit.payment = payment;
        m_cluster.notify(NodeId::of("T"), std::move(submit));
        m_host->advance(20 * ms);
        m_host->catch_up();
        m_xid = m_host->hub().with_view([](const view::View& view) { return view.open_transactions().at(0); });
    }

    // Returns whether the action was acknowledged.
    bool act(std::size_t crash_step, const Nodes& crashing) {
        using operators::Action;
        operators::ActionRequest request{m_incident.wanted == Outcome::commit ? Action::force_commit : Action::force_rollback,
                                         m_xid,
                                         {"ana", "the customer waits", {}, "key-1"}};
        request.whole = m_incident.forces ? operators::ActionRequest::Whole::may_force : operators::ActionRequest::Whole::safe_only;
        m_cluster.plan_crash(crash_step, crashing);
        auto reply = m_pipeline->run(operators::Users::owner(), request);
        if (m_incident.needs_approval && !reply && reply.error().reason == base::ReasonCode::approval_pending)
            reply = m_pipeline->run(operators::Users::owner(), {Action::approve_request, m_xid, {"ben", "agreed", {}, "key-2"}});
        m_crashed = !m_cluster.crash_is_planned();
        m_cluster.plan_crash(0, {});
        return reply.ok();
    }
    bool close(Outcome result, std::size_t crash_step, const Nodes& crashing) {
        operators::ActionRequest request{result == Outcome::commit ? operators::Action::force_commit : operators::Action::force_rollback,
                                         m_xid,
                                         {"ana", "checked", {}, "key-3"}};
        request.whole = operators::ActionRequest::Whole::may_force;
        request.closes = true;
        m_cluster.plan_crash(crash_step, crashing);
        const bool acknowledged = m_pipeline->run(operators::Users::owner(), request).ok();
        m_crashed = !m_cluster.crash_is_planned();
        m_cluster.plan_crash(0, {});
        return acknowledged;
    }

    bool crashed() const { return m_crashed; }

    void start(const Nodes& down) {
        m_pipeline.reset();
        m_host.reset();
        m_host.emplace(m_cluster, "", m_directory.path().toStdString(), down);
        m_pipeline.emplace(*m_host, m_users);
    }
    void restart(NodeId node) { m_cluster.restart(node); }
    // A failed step is tried again after ten seconds.
    void resume() {
        for (const std::int64_t pause_ms : {100, 100, 10'500, 100}) {
            m_host->catch_up();
            m_pipeline->resume_intents();
            m_host->advance(pause_ms * ms);
        }
        m_host->catch_up();
    }

    Logged logged() const {
        Logged all;
        for (const NodeId node : nodes_of("TABC"))
            for (const events::Event& event : m_cluster.stored_records(node, 0, 10'000).events) {
                const events::Record& record = *event.record();
                if (record.xid != m_xid) continue;
                const auto kind = m_incident.needs_approval ? events::NoteKind::approval : events::NoteKind::intent;
                if (record.order && record.order->facts.kind == kind) all.intent_hlc = event.hlc;
                if (record.kind == RecordKind::heuristic) all.forced[node].push_back(event);
                if (record.kind == RecordKind::damage) ++all.damaged;
                if (record.kind == RecordKind::forget) ++all.forgotten;
                if (events::compensates(record)) ++all.compensated;
                if (record.order && record.order->facts.request.closes) all.closing = true;
                const bool ends = record.kind == RecordKind::heuristic || record.kind == RecordKind::decision;
                if (ends && !record.coordinator) all.outcome.try_emplace(node, record.outcome);
            }
        return all;
    }
    view::PaymentStatus status() { return view::status_of(*m_host->hub().find(m_xid), m_cluster.now_ns()); }
    bool advises_to_pay_again() {
        const auto payment = m_host->hub().find(m_xid);
        const auto words = m_host->hub().with_view([&](const view::View& view) { return advice::customer_words(view, *payment, {}); });
        return std::ranges::any_of(words, [](const base::Text& one) { return one.english().find("may pay again") != std::string::npos; });
    }

  private:
    const Incident m_incident;
    QTemporaryDir m_directory;
    tests::SimulatedCluster m_cluster{m_directory.path().toStdString(), 1, 1'800'000'000'000'000'000};
    operators::Users m_users{"sandbox"};
    std::optional<tests::SimulatedHost> m_host;
    std::optional<operators::ActionPipeline> m_pipeline;
    base::Xid m_xid;
    bool m_crashed = false;
};

}  // namespace

class EveryStepTest : public QObject {
    Q_OBJECT
    struct Seen {
        int without_intent = 0, partly_done = 0;
    };

    static void check_forced_records(const Incident& incident, const Logged& logged) {
        QVERIFY2(logged.forced.empty() || incident.forces, "a branch was forced although a safe way exists");
        for (const auto& [node, records] : logged.forced) {
            QCOMPARE(records.size(), std::size_t{1});
            QVERIFY2(logged.intent_hlc && *logged.intent_hlc < records.front().hlc, "a branch was forced before the intent was logged");
            const events::Record& record = *records.front().record();
            QVERIFY(record.outcome == incident.wanted);
            QCOMPARE(record.order->actor, std::string("ana"));
            QCOMPARE(record.order->facts.approved_by, std::string(incident.needs_approval ? "ben" : ""));
        }
    }

    static void check_run(const Incident& incident, IntentRun& run, bool acknowledged, const Nodes& crashing, bool coordinator_returns,
                          Seen& seen) {
        const NodeId coordinator = NodeId::of("T");
        const bool all_crashed = run.crashed() && crashing.size() > 1;
        const Logged before = run.logged();
        QVERIFY2(!acknowledged || before.intent_hlc, "the action was acknowledged without a durable intent");
        if (!before.intent_hlc) ++seen.without_intent;
        if (before.intent_hlc && before.outcome.size() < 3) ++seen.partly_done;

        if (all_crashed) run.start(incident.coordinator_down && !coordinator_returns ? Nodes{coordinator} : Nodes());
        if (!all_crashed && coordinator_returns) run.restart(coordinator);
        if (!all_crashed && run.crashed()) run.restart(*crashing.begin());
        run.resume();
        const Logged resumed = run.logged();
        check_forced_records(incident, resumed);
        if (coordinator_returns) {
            QCOMPARE(resumed.forced.size(), before.forced.size());
        } else if (before.intent_hlc) {
            for (const NodeId bank : nodes_of("ABC"))
                QVERIFY(resumed.outcome.contains(bank) && resumed.outcome.at(bank) == incident.wanted);
            if (incident.forces) QVERIFY(run.status() == view::PaymentStatus::forced);
        }
        if (incident.forces && !coordinator_returns) QVERIFY(!run.advises_to_pay_again());

        if (incident.coordinator_down && !coordinator_returns) run.restart(coordinator);
        run.resume();
        const Logged last = run.logged();
        QCOMPARE(last.forced.size(), resumed.forced.size());
        QCOMPARE(last.damaged, incident.wanted == incident.decided ? 0 : last.forced.size());
        for (const NodeId bank : nodes_of("ABC"))
            QVERIFY(last.outcome.contains(bank) &&
                    last.outcome.at(bank) == (last.forced.contains(bank) ? incident.wanted : incident.decided));
        const auto undamaged = incident.decided == Outcome::commit ? view::PaymentStatus::paid : view::PaymentStatus::failed;
        QCOMPARE(view::word(run.status()), view::word(last.damaged > 0 ? view::PaymentStatus::damaged : undamaged));
    }

    static void crash_at_every_step(const Incident& incident, const std::vector<std::string>& victims, bool coordinator_returns = false) {
        Seen seen;
        int runs = 0;
        for (const std::string& names : victims)
            for (std::size_t step = 0;; ++step, ++runs) {
                IntentRun run(incident);
                const bool acknowledged = run.act(step, nodes_of(names));
                QVERIFY(acknowledged || run.crashed());
                check_run(incident, run, acknowledged, nodes_of(names), coordinator_returns, seen);
                QVERIFY2(!QTest::currentTestFailed(), qPrintable(QStringLiteral("%1 crashed at step %2").arg(names.c_str()).arg(step)));
                if (!run.crashed()) break;
            }
        qInfo("%d crashes: %d before the intent was durable, %d with branches left", runs, seen.without_intent, seen.partly_done);
        QVERIFY(seen.partly_done > 0 && (seen.without_intent > 0 || !incident.forces));
    }

    // Every bank was forced to commit against ABORT.
    static void crash_at_every_step_of_closing(Outcome result) {
        int resumed = 0;
        for (const std::string names : {"TABC", "B"})
            for (std::size_t step = 0;; ++step) {
                IntentRun run({"crash before force COMMIT at T", true, true, Outcome::commit, Outcome::abort});
                QVERIFY(run.act(std::numeric_limits<std::size_t>::max(), nodes_of("A")));
                run.restart(NodeId::of("T"));
                run.resume();
                const bool acknowledged = run.close(result, step, nodes_of(names));
                const Logged before = run.logged();
                QVERIFY(before.closing || !acknowledged);
                if (run.crashed() && names.size() > 1) run.start({});
                if (run.crashed() && names.size() == 1) run.restart(NodeId::of(names));
                run.resume();

                const Logged after = run.logged();
                const bool paid = result == Outcome::commit;
                QCOMPARE(after.compensated, before.closing && !paid ? 3U : 0U);
                QCOMPARE(after.forgotten, before.closing && paid ? 3U : 0U);
                if (before.closing && before.compensated + before.forgotten < 3) ++resumed;
                if (!run.crashed()) break;
            }
        QVERIFY(resumed > 0);
    }

  private slots:
    void a_kept_commit_is_closed_at_all_banks_or_none() { crash_at_every_step_of_closing(Outcome::commit); }
    void a_reversal_is_booked_at_all_banks_or_none() { crash_at_every_step_of_closing(Outcome::abort); }

    void a_forced_rollback_is_completed_or_never_begun() {
        crash_at_every_step({"crash before force COMMIT at T", true, true, Outcome::abort, Outcome::abort}, {"TABC", "A", "C"});
    }
    void a_forced_commit_is_completed_and_becomes_damage() {
        crash_at_every_step({"crash before force COMMIT at T", true, true, Outcome::commit, Outcome::abort}, {"TABC", "B"});
    }
    void one_approval_covers_all_branches() {
        crash_at_every_step({"crash before force COMMIT at T", true, true, Outcome::abort, Outcome::abort, true}, {"TABC", "A"});
    }
    void nothing_more_is_forced_once_the_decision_is_known() {
        crash_at_every_step({"crash before force COMMIT at T", true, true, Outcome::commit, Outcome::abort}, {"TABC", "B"}, true);
    }
    void a_logged_decision_is_delivered() {
        crash_at_every_step({"crash after force COMMIT at T", true, false, Outcome::commit, Outcome::commit}, {"TABC", "B"});
    }
    void a_coordinator_that_collects_votes_aborts() {
        crash_at_every_step({"drop YES from C to T always", false, false, Outcome::abort, Outcome::abort}, {"TABC", "T", "B"});
    }
};

INDOUBT_TEST(EveryStepTest);
#include "every_step_test.moc"
