// SPDX-License-Identifier: GPL-3.0-or-later
// Whoever asks for a second person is told on which facts the request rests: those that were written down with it.
#include "service/fake_action_context.h"
#include "service/fake_host.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;

namespace {

// While the request comes to the disk, a node goes down.
class ChangingHost : public tests::FakeHost {
  public:
    tests::Script script;
    std::string evidence;  // as written
    void tell_all() {
        pass(script.now - now_ns());
        tell(std::move(script.log));
        script.log.clear();
    }
    base::Result<> remark(base::NodeId node, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note,
                          operators::AnswerCallback answer) override {
        evidence = note->evidence;
        script.crash(script.B);
        tell_all();
        return FakeHost::remark(node, xid, std::move(note), std::move(answer));
    }
};

}  // namespace

class AskedEvidenceTest : public QObject {
    Q_OBJECT
  private slots:
    void the_answer_names_what_the_request_rests_on() {
        ChangingHost host;
        const auto xid = host.script.xid(1);
        host.script.all_yes(xid, host.script.payment("INV-2042"));
        host.script.sync(host.script.T);
        host.script.crash(host.script.T);
        host.tell_all();
        tests::FakeActionContext action_context(host);
        QVERIFY(action_context.people.change({view::UserChange::Change::second, {}, {100, base::Currency::of("EUR")}, "Mara", "", "once"})
                    .ok());
        v1::OrderRequest request;
        request.mutable_xid()->set_coordinator("T");
        request.mutable_xid()->set_incarnation(xid.incarnation);
        request.mutable_xid()->set_counter(xid.counter);
        request.set_action(v1::ORDER_ACTION_RESOLVE_ROLLBACK);
        request.set_branch("A");
        request.set_actor("Ana");
        request.set_reason("the customer waits");
        request.set_idempotency_key("once");
        v1::OrderReply reply;
        const auto answer = action_context.order(request, reply);
        const std::string received = answer.error_message();
        QVERIFY2(host.evidence.find("A prepared") != std::string::npos && host.evidence.find("B down") == std::string::npos,
                 (host.evidence + " / " + received).c_str());
        QVERIFY2(received.ends_with("changes: " + host.evidence), received.c_str());
    }
};

INDOUBT_TEST(AskedEvidenceTest);
#include "asked_evidence_test.moc"
