// SPDX-License-Identifier: GPL-3.0-or-later
// The stages of the operator action pipeline, on plain values and a fake host.
#include "service/actions/action_pipeline.h"

#include "base/reason_code.h"
#include "service/fake_host.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;
using base::ErrorCode;
using base::NodeId;
using base::ReasonCode;
using operators::Action;
using operators::ActionReply;
using operators::ActionRequest;

namespace {

const base::Xid stuck_xid{NodeId::of("T"), 1, 7};

// A host with one payment that is in doubt at A and B. Its hub sees the logged notes only after publish(), like a view that lags.
class JournalHost : public tests::FakeHost {
  public:
    JournalHost() {
        for (auto& facts : node_facts) {
            facts.incarnation = 1;
            facts.synced_lsn = 1000;
        }
        feed(tests::in_doubt(7, "INV-7"));
    }

    std::int64_t step_duration_ns = 0;
    std::vector<events::OperatorNote> notes;  // everything that was logged, in order

    void publish() { feed(std::exchange(m_unpublished, {})); }

    base::Result<> order(NodeId node, runtime::OperatorOrder step, operators::AnswerCallback answer) override {
        pass(step_duration_ns);
        if (!refuses.contains(node) && !cannot_send.contains(node)) append(node, step.xid, step.note);
        return FakeHost::order(node, std::move(step), std::move(answer));
    }
    base::Result<> remark(NodeId node, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note,
                          operators::AnswerCallback answer) override {
        append(node, xid, note);
        return FakeHost::remark(node, xid, std::move(note), std::move(answer));
    }

  private:
    void append(NodeId node, const base::Xid& xid, const std::shared_ptr<const events::OperatorNote>& note) {
        notes.push_back(*note);
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::order;
        record->xid = xid;
        record->order = note;
        events::Event event;
        event.node = node;
        event.lsn = 100 + notes.size();
        event.kind = events::EventKind::append;
        event.xid = xid;
        event.payload = events::RecordPtr(std::move(record));
        m_unpublished.push_back(std::move(event));
    }

    std::vector<events::Event> m_unpublished;
};

// Crashes node B while a note is being logged.
class CrashingHost : public tests::FakeHost {
  public:
    tests::Script script;
    std::string evidence;  // of the last note
    void publish() {
        pass(script.now - now_ns());
        tell(std::exchange(script.log, {}));
    }
    base::Result<> remark(NodeId node, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note,
                          operators::AnswerCallback answer) override {
        evidence = note->evidence;
        script.crash(script.B);
        publish();
        return FakeHost::remark(node, xid, std::move(note), std::move(answer));
    }
};

// A new one on the same host stands for a restart of the service.
struct PipelineFixture {
    explicit PipelineFixture(operators::Host& host, const std::string& environment = "sandbox")
        : users(environment), pipeline(host, users) {}

    void require_approval() { users.restore({{}, {{0, base::Currency::of("EUR")}}}); }
    base::Result<ActionReply> run(const ActionRequest& request, const operators::Caller& caller = operators::Users::owner()) {
        return pipeline.run(caller, request);
    }
    // The text of the reply or of the error.
    QString text(const ActionRequest& request, const operators::Caller& caller = operators::Users::owner()) {
        const auto reply = run(request, caller);
        return QString::fromStdString(reply ? reply->text : reply.error().message);
    }
    // Its code is `ok` if the action succeeded.
    base::Error error(const ActionRequest& request, const operators::Caller& caller = operators::Users::owner()) {
        const auto reply = run(request, caller);
        return reply ? base::Error{ErrorCode::ok, reply->text} : reply.error();
    }

    operators::Users users;
    operators::ActionPipeline pipeline;
};

ActionRequest action_by(const std::string& actor, Action action, const std::string& key = {}) {
    return {action, stuck_xid, {actor, "the customer waits", "", key}};
}

// The events with which T makes its decision durable.
std::vector<events::Event> durable_decision(events::Outcome outcome) {
    events::Event decision = tests::committed(7, "INV-7")[3], sync;
    auto record = std::make_shared<events::Record>(*decision.record());
    record->outcome = outcome;
    decision.payload = events::RecordPtr(std::move(record));
    decision.lsn = sync.lsn = 8;
    sync.node = decision.node;
    sync.kind = events::EventKind::sync;
    return {decision, sync};
}

}  // namespace

class ActionPipelineTest : public QObject {
    Q_OBJECT
  private slots:
    void a_user_without_the_permission_changes_nothing() {
        JournalHost host;
        PipelineFixture service(host);
        const operators::Caller viewer{{"Chen Li"}}, clerk{{"Ana", true}};
        QCOMPARE(service.error(action_by("Chen Li", Action::force_commit), viewer).code, ErrorCode::permission_denied);
        QCOMPARE(service.error(action_by("Chen Li", Action::note), viewer).code, ErrorCode::permission_denied);
        QCOMPARE(service.error(action_by("Ana", Action::approve_request), clerk).code, ErrorCode::permission_denied);
        QCOMPARE(host.acts, 0);
        QCOMPARE(service.text(action_by("Mara", Action::unmask), viewer), "done: logged at T");
        QCOMPARE(host.notes.back().actor, std::string("Chen Li"));
    }

    void an_invalid_request_is_rejected_with_the_name_of_its_field() {
        JournalHost host;
        PipelineFixture service(host);
        const operators::Requester ana{"Ana"};
        const std::pair<const char*, ActionRequest> cases[] = {
            {"action: ", {Action{}, stuck_xid, ana}},
            {"actor: ", {Action::retry, stuck_xid, {}}},
            {"xid.counter: ", {Action::retry, base::invalid_argument("xid.counter: out of range"), ana}},
            {"branch: C is not a participant", {Action::retry, stuck_xid, ana, "C"}},
            {"reason: a note", {Action::note, stuck_xid, ana}},
            {"reason: required for a forced outcome", {Action::force_commit, stuck_xid, ana}},
            {"informed: ", {.action = Action::retry, .xid = stuck_xid, .by = ana, .informed = {"It is late."}}},
            {"informed: ", {.action = Action::force_commit, .xid = stuck_xid, .by = ana, .informed = {"It is late.", "Wait."}}},
            {"look_again_ns: allowed only with", {.action = Action::retry, .xid = stuck_xid, .by = ana, .look_again_ns = 1}},
            {"look_again_ns: invalid reminder time", {.action = Action::unmask, .by = ana, .look_again_ns = 1}},
            {"look_again_ns: the reminder time must be in the future",
             {.action = Action::claim, .xid = stuck_xid, .by = ana, .look_again_ns = 1}},
        };
        for (const auto& [prefix, request] : cases) {
            const base::Error error = service.error(request);
            QCOMPARE(error.code, ErrorCode::invalid_argument);
            QVERIFY2(error.message.starts_with(prefix), error.message.c_str());
        }
        QCOMPARE(service.error({Action::retry, base::Xid{NodeId::of("T"), 1, 8}, ana}).code, ErrorCode::not_found);
        QCOMPARE(host.acts, 0);
    }

    void a_typed_comment_does_not_inform_the_customer() {
        JournalHost host;
        PipelineFixture service(host);
        const std::string reason = "told the customer:\u00a0It is late.";
        QVERIFY(service.run({Action::note, stuck_xid, {"Ana", reason, "", "1"}}).ok());
        QVERIFY(host.notes.back().facts.informed.empty());
        QVERIFY(service.run({.action = Action::note, .xid = stuck_xid, .by = {"Ana", "", "", "2"}, .informed = {"It is late."}}).ok());
        QCOMPARE(host.notes.back().facts.informed.size(), std::size_t{1});
        QCOMPARE(host.notes.back().reason.english(), reason);
    }

    void a_retry_after_a_restart_gets_the_first_answer() {
        JournalHost host;
        host.cannot_send[NodeId::of("B")] = base::unavailable("went away");
        const ActionRequest resend = action_by("Ana", Action::retry, "1"), note = action_by("Ana", Action::note, "2");
        PipelineFixture service(host);
        QCOMPARE(service.text(resend), "done: retried at A; B: went away");
        QCOMPARE(service.text(note), "done: logged at T");
        host.publish();

        PipelineFixture restarted(host);
        const auto replayed = restarted.run(resend);
        QVERIFY(replayed.ok());
        QCOMPARE(replayed->text, std::string("done: retried at A"));
        QVERIFY(replayed->missed == std::vector{NodeId::of("B")});
        QCOMPARE(restarted.text(note), "done: logged at T");
        for (const ActionRequest& other :
             {action_by("Ana", Action::force_commit, "1"), action_by("Ben", Action::retry, "1"), action_by("Ana", Action::claim, "2")})
            QVERIFY(restarted.text(other).startsWith("idempotency_key: already used for another action"));
        QCOMPARE(host.acts, 2);
    }

    // The step was logged, but the branches are still prepared, as after a crash between the record and its effect.
    void a_logged_step_without_effect_is_executed_again() {
        JournalHost host;
        const ActionRequest force = action_by("Ana", Action::force_rollback, "1");
        QCOMPARE(PipelineFixture(host).text(force), "done: forced ROLLBACK at A and B");
        host.publish();
        QCOMPARE(PipelineFixture(host).text(force), "done: forced ROLLBACK at A and B");
        QCOMPARE(host.orders_sent.load(), 4);
    }

    void the_first_of_two_simultaneous_claims_wins() {
        JournalHost host;
        PipelineFixture service(host);
        QVERIFY(service.run(action_by("Ana", Action::claim)).ok());
        const base::Error second = service.error(action_by("Ben", Action::claim));
        QCOMPARE(second.code, ErrorCode::failed_precondition);
        QVERIFY2(second.message.starts_with("Ana has just claimed it"), second.message.c_str());
        QVERIFY(service.text(action_by("Ben", Action::release_claim)).startsWith("only Ana, who claimed it, can release it"));
        host.pass(3'000'000'000);
        QVERIFY(service.run(action_by("Ben", Action::claim)).ok());
    }

    void the_same_action_by_two_operators_is_executed_once() {
        JournalHost host;
        PipelineFixture service(host);
        QVERIFY(service.run(action_by("Ana", Action::retry, "1")).ok());
        const base::Error second = service.error(action_by("Ben", Action::retry, "2"));
        QCOMPARE(second.code, ErrorCode::failed_precondition);
        QVERIFY2(second.message.starts_with("already done; Ana retried it 0."), second.message.c_str());
        QCOMPARE(host.orders_sent.load(), 2);
        QVERIFY(service.run(action_by("Ana", Action::retry, "3")).ok());  // she knows of her own action
    }

    void actions_count_as_simultaneous_from_the_end_of_the_first() {
        JournalHost host;
        host.step_duration_ns = 4'000'000'000;
        PipelineFixture service(host);
        QVERIFY(service.run(action_by("Ana", Action::retry)).ok());
        QVERIFY(service.text(action_by("Ben", Action::retry)).startsWith("already done; Ana retried it "));
        host.pass(3'000'000'000);
        QVERIFY(service.run(action_by("Ben", Action::retry)).ok());
    }

    void a_rejection_names_another_operator_only_for_the_same_action() {
        for (const bool same : {true, false}) {
            JournalHost host;
            PipelineFixture service(host);
            QVERIFY(service.run(action_by("Ana", same ? Action::abort : Action::retry)).ok());
            host.feed(durable_decision(same ? events::Outcome::abort : events::Outcome::commit));
            host.pass(40'000'000'000);
            const QString second = service.text(action_by("Ben", Action::abort));
            QVERIFY2(second.startsWith(same ? "the decision is already ABORT" : "the decision is COMMIT"), qPrintable(second));
            QVERIFY2(second.endsWith("; Ana aborted it 40.0 s before you") == same, qPrintable(second));
            QVERIFY2(second.contains(" before you") == same, qPrintable(second));
        }
    }

    void a_large_forced_outcome_is_executed_once_after_another_user_approves() {
        JournalHost host;
        PipelineFixture service(host);
        service.require_approval();
        const operators::Caller ana{{"Ana", true, true}}, ben{{"Ben", false, true}};
        ActionRequest approval = action_by("Ben", Action::approve_request, "2");
        QVERIFY(service.text(approval, ben).startsWith("this payment has no approval request"));
        for (int attempt = 0; attempt < 2; ++attempt) {
            const base::Error pending = service.error(action_by("Ana", Action::force_rollback, "1"), ana);
            QCOMPARE(pending.reason, ReasonCode::approval_pending);
            QVERIFY(pending.provisional);
            host.publish();
        }
        QCOMPARE(host.notes.size(), std::size_t{1});
        QCOMPARE(service.error(approval, ana).code, ErrorCode::permission_denied);  // her token counts, not the name that she gives
        approval.asked_hlc = 1;
        QVERIFY(service.text(approval, ben).startsWith("the request has changed"));
        QCOMPARE(host.orders_sent.load(), 0);

        approval.asked_hlc = host.hub().with_view([](const view::View& view) { return view.find(stuck_xid)->request->asked_hlc; });
        QCOMPARE(service.text(approval, ben), "done: forced ROLLBACK at A and B, as requested by Ana");
        QCOMPARE(host.notes.back().actor, std::string("Ana"));
        QCOMPARE(host.notes.back().reason, std::string("approved by Ben:\u00a0the customer waits"));
        host.publish();
        QVERIFY(service.text(approval, ben).contains("approved by Ben"));
        QVERIFY(service.text(action_by("Mara", Action::approve_request)).startsWith("Ben already approved the request"));
        QCOMPARE(host.orders_sent.load(), 2);
    }

    void a_request_is_declined_by_an_approver_or_withdrawn_by_its_author() {
        const operators::Caller ana{{"Ana", true}}, ben{{"Ben", false, true}}, chen{{"Chen Li", true}};
        for (const bool own : {true, false}) {
            JournalHost host;
            PipelineFixture service(host);
            service.require_approval();
            const ActionRequest force = action_by("", Action::force_commit, "1"), decline = action_by("", Action::decline_request, "2");
            QCOMPARE(service.error(force, ana).reason, ReasonCode::approval_pending);
            host.publish();
            QCOMPARE(service.error(decline, chen).code, ErrorCode::permission_denied);
            for (int attempt = 0; attempt < 2; ++attempt) {
                QCOMPARE(service.text(decline, own ? ana : ben),
                         own ? "done: request withdrawn" : "done: request declined; no outcome was forced");
                host.publish();
            }
            const base::Error retried = service.error(force, ana);
            QCOMPARE(retried.reason, own ? ReasonCode::request_withdrawn : ReasonCode::request_declined);
            QVERIFY(!retried.provisional);
            QCOMPARE(host.notes.size(), std::size_t{2});
            QCOMPARE(host.orders_sent.load(), 0);
        }
    }

    void a_request_cannot_be_approved_once_the_coordinator_has_decided() {
        JournalHost host;
        PipelineFixture service(host);
        service.require_approval();
        QCOMPARE(service.error(action_by("Ana", Action::force_rollback)).reason, ReasonCode::approval_pending);
        host.publish();
        host.feed(durable_decision(events::Outcome::commit));
        QCOMPARE(service.error(action_by("Ben", Action::approve_request)).reason, ReasonCode::request_expired);
        QCOMPARE(host.orders_sent.load(), 0);
    }

    void the_owner_counts_as_several_users_only_in_a_sandbox_or_drill() {
        for (const auto& [environment, practises] : {std::pair("sandbox", true), {"drill", true}, {"test", false}, {"production", false}}) {
            JournalHost host;
            PipelineFixture service(host, environment);
            service.require_approval();
            QCOMPARE(service.error(action_by("Ana", Action::force_rollback)).code, ErrorCode::failed_precondition);
            QCOMPARE(service.error(action_by("ana", Action::approve_request)).code, ErrorCode::permission_denied);
            QCOMPARE(host.orders_sent.load(), 0);
            QCOMPARE(service.run(action_by("Ben", Action::approve_request)).ok(), practises);
            QCOMPARE(host.orders_sent.load(), practises ? 2 : 0);
        }
    }

    void an_approval_that_no_node_executed_is_not_reported_as_done() {
        JournalHost host;
        PipelineFixture service(host);
        service.require_approval();
        const ActionRequest force = action_by("Ana", Action::force_rollback, "1");
        QCOMPARE(service.error(force).reason, ReasonCode::approval_pending);
        host.publish();
        for (const char* node : {"A", "B"}) host.refuses[NodeId::of(node)] = base::unavailable("went away");
        const base::Error failed = service.error(action_by("Ben", Action::approve_request));
        QCOMPARE(failed.code, ErrorCode::unavailable);
        QCOMPARE(failed.reason, ReasonCode::approved_not_carried_out);
        QVERIFY(service.text(force).startsWith("approved by Ben, but not carried out"));
    }

    void the_answer_to_a_request_names_the_facts_that_were_logged() {
        CrashingHost host;
        const auto xid = host.script.xid(1);
        host.script.all_yes(xid, host.script.payment("INV-2042"));
        host.script.sync(host.script.T);
        host.script.crash(host.script.T);
        host.publish();
        PipelineFixture service(host);
        service.require_approval();
        const base::Xid own{xid.coordinator, xid.incarnation, xid.counter};
        const std::string answer = service.error({Action::force_rollback, own, {"Ana", "the customer waits", "", "1"}, "A"}).message;
        QVERIFY2(host.evidence.find("A prepared") != std::string::npos && host.evidence.find("B down") == std::string::npos,
                 (host.evidence + " / " + answer).c_str());
        QVERIFY2(answer.ends_with("changes: " + host.evidence), answer.c_str());
    }
};

INDOUBT_TEST(ActionPipelineTest);
#include "action_pipeline_test.moc"
