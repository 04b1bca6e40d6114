// SPDX-License-Identifier: GPL-3.0-or-later
// While a node is unreachable, neither advice nor actions draw conclusions from the records that the gateway lacks.
#include <future>

#include "service/actions/action_pipeline.h"
#include "service/alerts/metrics.h"
#include "service/fake_host.h"
#include "service/history/range_source.h"
#include "service/payments/admission.h"
#include "service/settlement/settlement_scheduler.h"
#include "support/test_main.h"
#include "view/advice/customer.h"
#include "view/advice/evidence.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/reachability.h"
#include "view/script.h"

namespace unreachable_test {

using namespace indoubt;
using base::NodeId;

class GatewayHost : public tests::OnFakeClock<> {
  public:
    tests::Script script;
    std::vector<events::OperatorNote> ordered;
    std::atomic<bool> new_keys = false;

    void publish() {
        pass(std::max<std::int64_t>(script.now + 1 - now_ns(), 0));
        tell(std::exchange(script.log, {}));
    }
    void set_reachable(NodeId node, bool reachable) {
        script.wait_ns(1'000'000);
        script.log.push_back(reachable ? view::reachable_event(node, "h2", script.now)
                                       : view::unreachable_event(node, "h2", script.now, script.now));
        auto& facts = *std::ranges::find(node_facts, node, &operators::NodeFacts::node);
        facts.state = reachable ? "up" : "unreachable";
        facts.host = "h2";
        publish();
    }
    // Payment 1 is prepared at A, and nothing is known of B and C.
    void prepare_at_a() {
        const auto payment = script.payment("INV-1");
        script.begin(script.xid(1), payment);
        script.prepare_all(script.xid(1), payment);
        script.vote_yes(script.xid(1), payment, script.A);
        publish();
    }
    base::Result<operators::ActionReply> act(operators::Action action) {
        operators::Users users("sandbox");
        return operators::ActionPipeline(*this, users).run(operators::Users::owner(), {action, script.xid(1), {"ana", "urgent", "", ""}});
    }

    std::vector<bool> keys_are_unused(const std::vector<std::string>& keys) override { return std::vector<bool>(keys.size(), new_keys); }
    std::vector<view::HostFacts> hosts() const override { return {{.name = "h1"}, {.name = "h2"}}; }
    base::Result<> order(NodeId node, runtime::OperatorOrder step, operators::AnswerCallback answer) override {
        ordered.push_back(*step.note);
        return FakeHost::order(node, std::move(step), std::move(answer));
    }
};

bool mentions(const Text& text, const char* part) { return text.english().find(part) != std::string::npos; }

Text first_answer_to(operators::PaymentAdmission& admission, const events::Payment& payment) {
    auto first = std::make_shared<std::promise<Text>>();
    auto future = first->get_future();
    operators::PaymentAdmission::Session session(admission);
    session.submit({payment}, [first](const operators::Progress& step) mutable {
        if (first) std::exchange(first, nullptr)->set_value(step.text);
    });
    session.flush();
    return future.get();
}

// The error of a submission; empty if it reaches a coordinator.
Text submitted(GatewayHost& host, const events::Payment& payment) {
    host.on_payment = [](const operators::ProgressCallback& progress) { progress({}); };
    operators::PaymentAdmission admission(host);
    return first_answer_to(admission, payment);
}

// One primary gateway that has seen a transfer from A to B commit.
class Returns {
  public:
    GatewayHost host;

    Returns() {
        host.new_keys = true;
        host.publish();
        m_admission.emplace(host);
        auto& s = host.script;
        s.now = host.now_ns();
        const auto original = tests::transfer("original", "A", "DE24900000010000990001", "B", "LU479990000000990002", 100);
        const base::Xid xid = s.xid(1);
        s.begin(xid, original);
        s.prepare_all(xid, original);
        for (const NodeId bank : {s.A, s.B}) s.vote_yes(xid, original, bank);
        s.decide_commit(xid);
        for (const NodeId bank : {s.A, s.B}) s.take_commit(xid, original, bank, s.send_decision(xid, bank, events::MessageKind::commit));
        host.publish();
    }
    ~Returns() { m_admission->stop(); }

    static operators::Progress accepted() { return {.xid = {}, .text = base::verbatim("accepted")}; }

    // Submits a return with a new key, to which the cluster gives `answer`. Returns what the client is told.
    QString submit(const operators::Progress& answer) {
        events::Payment payment;
        payment.type = "return";
        payment.amount = {10, base::Currency::of("EUR")};
        payment.follows = "original";
        payment.idempotency_key = "return-" + std::to_string(++m_submitted);
        host.on_payment = [answer](const operators::ProgressCallback& progress) { progress(operators::Progress(answer)); };
        return QString::fromStdString(first_answer_to(*m_admission, payment).english());
    }

  private:
    std::optional<operators::PaymentAdmission> m_admission;
    int m_submitted = 0;
};

}  // namespace unreachable_test

class UnreachableTest : public QObject {
    Q_OBJECT

  private slots:
    void a_node_that_was_down_may_have_voted_once_it_is_unreachable() {
        using namespace unreachable_test;
        GatewayHost host;
        auto& s = host.script;
        events::Note stopped;
        stopped.text = "stopped";
        s.note(events::EventKind::crash, s.B, {}, stopped);
        host.prepare_at_a();
        const auto fact = [&] {
            const auto payment = host.hub().find(s.xid(1));
            return advice::branch_fact(host.hub().snapshot(), *payment, *payment->branch(s.B));
        };
        QCOMPARE(fact(), commit::Fact::nothing);
        host.set_reachable(s.B, false);
        QCOMPARE(fact(), commit::Fact::unknown);
        s.restart(s.B);  // A late event does not show that the others have arrived.
        host.publish();
        QCOMPARE(fact(), commit::Fact::unknown);
        host.set_reachable(s.B, true);
        QCOMPARE(fact(), commit::Fact::nothing);
        QCOMPARE(host.hub().snapshot().node(s.B)->state, view::NodeState::up);
    }

    void the_customer_is_not_invited_to_pay_again() {
        using namespace unreachable_test;
        GatewayHost host;
        auto& s = host.script;
        const auto payment = s.payment("INV-1");
        s.all_yes(s.xid(1), payment);
        s.decide_abort(s.xid(1), payment, events::Refusal::coordinator_restart, "restarted");
        for (const auto node : {s.A, s.B, s.C})
            s.take_abort(s.xid(1), payment, node, s.send_decision(s.xid(1), node, events::MessageKind::abort));
        host.publish();
        const auto words = [&] { return advice::customer_words(host.hub().snapshot(), *host.hub().find(s.xid(1))).back(); };
        QVERIFY(mentions(words(), "may pay again"));
        host.set_reachable(s.T, false);
        QVERIFY(mentions(words(), "do not pay again"));
    }

    void causes_incidents_and_metrics_report_it() {
        using namespace unreachable_test;
        GatewayHost host;
        auto& s = host.script;
        host.prepare_at_a();
        host.set_reachable(s.T, false);
        const std::int64_t since = s.now;
        const view::View seen = host.hub().snapshot();
        const auto causes = seen.causes(since + 10'000'000'000);
        QCOMPARE(causes.size(), 1u);
        QCOMPARE(causes.front().id(), "node-unreachable.T." + std::to_string(since));
        QCOMPARE(causes.front().payments.size(), 1u);
        QVERIFY(mentions(view::text(seen, causes.front()), "unreachable on host h2"));
        QVERIFY(mentions(operators::metrics_text(host, {}), "indoubt_node_unreachable{node=\"T\"} 1"));
        host.set_reachable(s.T, true);
        const auto incidents = operators::summarise_history(host, {{0, s.now}, true}, {}).value().incidents;
        QCOMPARE(incidents.size(), 1u);
        QCOMPARE(incidents.front().causes.front().kind, "node-unreachable");
        QCOMPARE(incidents.front().from_hlc, since);
        QCOMPARE(incidents.front().until_hlc, s.now);
    }

    void a_forced_outcome_names_the_unreachable_nodes() {
        using namespace unreachable_test;
        GatewayHost host;
        auto& s = host.script;
        host.prepare_at_a();
        for (const auto node : {s.T, s.B}) host.set_reachable(node, false);
        for (const auto action : {operators::Action::abort, operators::Action::deliver})
            QVERIFY(mentions(host.act(action).error().message, "on host h2 is unreachable"));
        QCOMPARE(host.act(operators::Action::force_rollback).value().missed, std::vector{s.B});
        QCOMPARE(host.ordered.size(), 1u);
        QCOMPARE(host.ordered.front().evidence.english(), "T unreachable, B unreachable");
        QVERIFY(events::facts_match_sentences(host.ordered.front()));
    }

    void nothing_is_forced_if_the_barrier_fails() {
        using namespace unreachable_test;
        GatewayHost host;
        host.prepare_at_a();
        host.begin({});
        host.pass(1000);
        QCOMPARE(host.act(operators::Action::force_rollback).error().code, base::ErrorCode::unavailable);
        QVERIFY(host.ordered.empty());
        host.end();
        QVERIFY(host.act(operators::Action::force_rollback).ok());
    }

    void an_approval_request_expires_when_reachability_changes() {
        using namespace unreachable_test;
        for (const bool reachable : {false, true}) {
            GatewayHost host;
            auto& s = host.script;
            host.prepare_at_a();
            host.set_reachable(s.T, reachable);
            events::NoteFacts facts{.kind = events::NoteKind::request};
            facts.evidence = view::evidence_of(*host.hub().find(s.xid(1)), host.hub().snapshot().nodes());
            events::Record request;
            request.kind = events::RecordKind::order;
            request.xid = s.xid(1);
            request.order = std::make_shared<events::OperatorNote>(events::with_facts({}, facts));
            s.append(s.A, request);
            host.publish();
            QVERIFY(host.hub().find(s.xid(1))->to_approve());
            host.set_reachable(s.T, !reachable);
            QCOMPARE(host.hub().find(s.xid(1))->request->changed.english(), reachable ? "T became unreachable" : "T came back");
        }
    }

    void settlement_needs_every_bank() {
        using namespace unreachable_test;
        GatewayHost host;
        host.set_reachable(host.script.C, false);
        operators::PaymentAdmission admission(host);
        operators::SettlementScheduler scheduler(host, admission);
        QVERIFY(mentions(scheduler.execute({}).error().message, "node C on host h2 has been unreachable"));
        host.set_reachable(host.script.C, true);
        QVERIFY(mentions(scheduler.execute({}).error().message, "not set up"));
    }

    void an_import_needs_the_bank_of_the_payer() {
        using namespace unreachable_test;
        GatewayHost host;
        auto row = *tests::transfer("row-1", "A", "DE24900000010000990001", "C", "LU479990000000990002", 100);
        row.refs.file = row.refs.message_id = "first.csv";
        host.set_reachable(host.script.B, false);
        QCOMPARE(submitted(host, row).english(), "");
        host.set_reachable(host.script.A, false);
        QVERIFY(mentions(submitted(host, row), "node A on host h2 has been unreachable"));
        QCOMPARE(host.payments.load(), 1);
    }

    void a_follow_up_needs_its_banks_and_without_a_number_the_coordinators() {
        using namespace unreachable_test;
        GatewayHost host;
        auto& s = host.script;
        const auto original = s.payment("INV-1");
        s.commit(s.xid(1), original);
        events::Payment refund;
        refund.type = "return";
        refund.amount = original->amount;
        refund.follows = original->idempotency_key;
        const auto error_of = [&](const std::string& key) {
            refund.idempotency_key = key;
            return submitted(host, refund);
        };
        host.set_reachable(s.T, false);
        QVERIFY(mentions(error_of("own-key"), "may be running another follow-up"));
        QVERIFY(!mentions(error_of(refund.follows + "/after/1"), "unreachable"));
        host.set_reachable(s.A, false);
        QVERIFY(mentions(error_of(refund.follows + "/after/1"), "depends on its latest records"));
    }

    void a_follow_up_that_reached_no_coordinator_blocks_no_other() {
        using namespace unreachable_test;
        Returns returns;
        QCOMPARE(returns.submit(operators::rejected_with(base::unavailable(base::verbatim("rejected")))), "rejected");
        returns.host.set_reachable(returns.host.script.T, false);
        QCOMPARE(returns.submit(Returns::accepted()), "accepted");
    }

    void an_interrupted_follow_up_blocks_others_only_if_the_coordinator_may_have_it() {
        using namespace unreachable_test;
        Returns returns;
        const NodeId coordinator = returns.host.script.T;
        returns.host.set_reachable(coordinator, false);
        const auto interrupted = operators::failed_with(base::unavailable(base::verbatim("interrupted")));
        QCOMPARE(returns.submit(interrupted), "interrupted");
        QCOMPARE(returns.submit(interrupted), "interrupted");  // The outage began before the first was sent.
        returns.host.set_reachable(coordinator, true);
        returns.host.set_reachable(coordinator, false);
        QVERIFY(returns.submit(Returns::accepted()).contains("may be running another follow-up"));
        returns.host.set_reachable(coordinator, true);
        QCOMPARE(returns.submit(interrupted), "interrupted");
        returns.host.set_reachable(coordinator, false);
        QVERIFY(returns.submit(Returns::accepted()).contains("may be running another follow-up"));
    }
};

INDOUBT_TEST(UnreachableTest);
#include "unreachable_test.moc"
