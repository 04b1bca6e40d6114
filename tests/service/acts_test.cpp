// SPDX-License-Identifier: GPL-3.0-or-later
// Orders that reach some nodes and not others, and keys that come twice.
#include "service/grpc/acts.h"

#include <unistd.h>

#include <fstream>
#include <thread>

#include "service/fake_host.h"
#include "net/transport/status.h"
#include "service/actions/once.h"
#include "support/test_main.h"
#include "support/typed_note.h"

using namespace indoubt;
using base::ErrorCode;
using base::NodeId;
using grpc::Status;
using grpc::StatusCode;
using operators::OnceTable;
using tests::FakeHost;

namespace {

Status status_of(const base::Result<>& result) { return result ? Status::OK : transport::to_status(result.error()); }

// True if this thread of the process is blocked, for example on a condition variable.
bool thread_is_blocked(pid_t thread) {
    std::ifstream status("/proc/self/task/" + std::to_string(thread) + "/status");
    for (std::string line; std::getline(status, line);)
        if (line.starts_with("State:\tS")) return true;
    return false;
}

Status order_as_owner(FakeHost& host, const v1::OrderRequest& request, v1::OrderReply& reply) {
    const operators::Users users("sandbox");
    operators::ActionPipeline pipeline(host, users);
    return status_of(operators::order(host, pipeline, operators::Users::owner(), request, reply));
}

v1::OrderRequest retry_of(std::uint64_t number) {
    v1::OrderRequest request;
    request.mutable_xid()->set_coordinator("T");
    request.mutable_xid()->set_incarnation(1);
    request.mutable_xid()->set_counter(number);
    request.set_action(v1::ORDER_ACTION_RETRY);
    request.set_actor("Ana");
    return request;
}

std::string nodes_of(const google::protobuf::RepeatedPtrField<v1::Coverage>& coverage) {
    std::string text;
    for (const auto& entry : coverage) text += entry.node() + (entry.reached() ? "+" : "-");
    return text;
}

// A remark with the key "once", in T's log.
events::Event note_at_the_coordinator(std::uint64_t number) {
    auto record = std::make_shared<events::Record>();
    record->kind = events::RecordKind::order;
    record->xid = {NodeId::of("T"), 1, number};
    record->order = std::make_shared<const events::OperatorNote>(tests::typed({"Ana", "she calls back", {}, "note", "once"}));
    events::Event event;
    event.node = NodeId::of("T");
    event.lsn = 9;
    event.kind = events::EventKind::append;
    event.xid = record->xid;
    event.payload = events::RecordPtr(std::move(record));
    return event;
}

v1::OrderRequest same_note(std::uint64_t number) {
    auto request = retry_of(number);
    request.set_action(v1::ORDER_ACTION_NOTE);
    request.set_reason("she calls back");
    request.set_idempotency_key("once");
    return request;
}

// Some logs cannot be asked, or not wholly.
class ForgetfulHost : public FakeHost {
  public:
    std::vector<NodeId> unasked;
    Past past_payment(const base::Xid& xid, bool wait) override {
        Past known = FakeHost::past_payment(xid, wait);
        known.complete = unasked.empty();
        known.missing = unasked;
        return known;
    }
};

base::Result<std::string> answer(ErrorCode code, const std::string& text = {}) {
    if (code == ErrorCode::ok) return text;
    return base::Error{code, text};
}

}  // namespace

static base::Result<> change_account(operators::Host& host, const v1::SetAccountRequest& request, v1::SetAccountReply& reply) {
    operators::PaymentAdmission admission(host);
    auto changed = operators::set_account(host, admission, request, reply);
    admission.stop();
    return changed;
}

class ActsTest : public QObject {
    Q_OBJECT
  private slots:
    void an_order_for_a_payment_of_another_cluster_touches_nothing_here() {
        FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));  // made here: T, 1, 7
        auto request = retry_of(7);
        request.mutable_xid()->set_cluster(base::cluster_tag(4711));
        v1::OrderReply reply;
        Status status = order_as_owner(host, request, reply);
        QCOMPARE(status.error_code(), StatusCode::INVALID_ARGUMENT);
        QVERIFY2(status.error_message().find("belongs to another cluster") != std::string::npos, status.error_message().c_str());
        request.set_action(v1::ORDER_ACTION_CLAIM);
        status = order_as_owner(host, request, reply);
        QVERIFY2(status.error_message().find("belongs to another cluster") != std::string::npos, status.error_message().c_str());
        QCOMPARE(host.orders_sent.load(), 0);
        request.mutable_xid()->set_cluster(0);
        request.set_action(v1::ORDER_ACTION_RETRY);
        QVERIFY(order_as_owner(host, request, reply).ok());
    }
    // Whatever is taken is written down for ever, and read by viewers who take it as strangers' bytes. So nothing is cut, and what a
    // viewer would not take is refused, with its field.
    void text_that_no_viewer_could_read_is_refused_by_its_field_data() {
        QTest::addColumn<QString>("act");
        QTest::addColumn<QString>("field");
        QTest::addColumn<int>("most");
        for (const char* act : {"retry", "note", "claim", "unmask", "control", "open", "set", "fault", "clear"}) {
            const bool order = QString(act) == "retry" || QString(act) == "note" || QString(act) == "claim" || QString(act) == "unmask";
            const auto row = [&](const char* field, int most) { QTest::newRow(qPrintable(QString("%1 of %2").arg(field, act))) << act << field << most; };
            row("actor", 140);
            row("idempotency_key", 140);
            const bool set = QString(act) == "set";
            if (order || set) row("ticket", 140);
            if (order || set || QString(act) == "control") row("reason", 500);
            if (QString(act) == "fault") row("rule", 120);
            if (QString(act) == "open") row("lines[0].account", 140);
            if (QString(act) == "open") row("lines[0].holder", 140);
        }
    }
    void text_that_no_viewer_could_read_is_refused_by_its_field() {
        QFETCH(QString, act);
        QFETCH(QString, field);
        QFETCH(int, most);
        FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        host.feed({tests::opened("A", "A-1")});
        const auto carried_out = [&](const std::string& text) {
            const auto fill = [&](auto& request) {
                request.set_actor(field == "actor" ? text : "Ana");
                request.set_idempotency_key(field == "idempotency_key" ? text : "key");
            };
            if (act == "control") {
                v1::ControlNodeRequest request;
                v1::ControlNodeReply reply;
                fill(request);
                request.set_node("A");
                request.set_action(v1::NODE_ACTION_PAUSE);
                request.set_reason(field == "reason" ? text : "because");
                return status_of(operators::control_node(host, request, reply));
            }
            if (act == "open") {
                v1::OpenAccountsRequest request;
                v1::OpenAccountsReply reply;
                fill(request);
                request.set_node("A");
                auto* line = request.add_lines();
                line->set_account(field.endsWith("account") ? text : "A-2");
                line->set_holder(field.endsWith("holder") ? text : "Mara");
                line->set_currency("EUR");
                return status_of(operators::open_accounts(host, request.actor(), request, reply));
            }
            if (act == "set") {
                v1::SetAccountRequest request;
                v1::SetAccountReply reply;
                fill(request);
                request.set_account("A-1");
                request.set_alone(true);
                request.set_reason(field == "reason" ? text : "because");
                request.set_ticket(field == "ticket" ? text : "CASE-1");
                return status_of(change_account(host, request, reply));
            }
            if (act == "fault") {
                v1::AddFaultRequest request;
                v1::AddFaultReply reply;
                fill(request);
                request.set_rule(field == "rule" ? text : "drop YES");
                return status_of(operators::add_fault(host, request, reply));
            }
            if (act == "clear") {
                v1::ClearFaultsRequest request;
                v1::ClearFaultsReply reply;
                fill(request);
                return status_of(operators::clear_faults(host, request, reply));
            }
            v1::OrderReply reply;
            auto request = retry_of(7);
            fill(request);
            request.set_action(act == "note" ? v1::ORDER_ACTION_NOTE : act == "claim" ? v1::ORDER_ACTION_CLAIM : act == "unmask" ? v1::ORDER_ACTION_UNMASK : v1::ORDER_ACTION_RETRY);
            request.set_reason(field == "reason" ? text : "because");
            request.set_ticket(field == "ticket" ? text : "CASE-1");
            return order_as_owner(host, request, reply);
        };
        // In the middle of a character, and one byte too many; the longest possible text comes through to the host.
        const std::string e_acute = "\xc3\xa9";
        for (const std::string& bad : {std::string(static_cast<std::size_t>(most) + 1, 'x'), std::string(static_cast<std::size_t>(most) - 1, 'x') + e_acute, std::string("caf\xe9")}) {
            const Status status = carried_out(bad);
            QCOMPARE(static_cast<int>(status.error_code()), static_cast<int>(StatusCode::INVALID_ARGUMENT));
            QVERIFY2(status.error_message().starts_with(field.toStdString() + ": "), status.error_message().c_str());
        }
        QCOMPARE(host.acts, 0);
        const Status taken = carried_out(std::string(static_cast<std::size_t>(most) - 2, 'x') + e_acute);
        QVERIFY2(host.acts > 0, taken.error_message().c_str());
    }

    void a_setting_reaches_the_one_account_that_is_meant() {
        FakeHost host;
        host.feed({tests::opened("A", "ONE"), tests::opened("A", "BOTH"), tests::opened("B", "BOTH")});
        v1::SetAccountReply reply;
        const auto set = [&](const char* account, const char* node) {
            v1::SetAccountRequest request;
            request.set_actor("Ana");
            request.set_account(account);
            request.set_node(node);
            request.set_alone(true);
            return status_of(change_account(host, request, reply));
        };
        QVERIFY(set("ONE", "").ok());
        QCOMPARE(reply.account().node(), std::string("A"));
        QVERIFY(host.last_settings.alone == true);
        QCOMPARE(set("NONE", "").error_code(), StatusCode::NOT_FOUND);
        QCOMPARE(set("BOTH", "").error_code(), StatusCode::INVALID_ARGUMENT);
        QVERIFY(set("BOTH", "B").ok());
        QCOMPARE(host.acts, 2);
        v1::SetAccountRequest nothing;
        nothing.set_actor("Ana");
        nothing.set_account("ONE");
        QCOMPARE(status_of(change_account(host, nothing, reply)).error_code(), StatusCode::INVALID_ARGUMENT);
    }

    void an_iban_is_opened_at_one_participant_only() {
        const std::string iban = "DE37900000010000471108";
        FakeHost host;
        host.feed({tests::opened("A", iban.c_str()), tests::opened("A", "4711")});
        const auto open = [&](const char* node, const std::vector<std::string>& accounts) {
            v1::OpenAccountsRequest request;
            v1::OpenAccountsReply reply;
            request.set_actor("Ana");
            request.set_node(node);
            for (const std::string& account : accounts) {
                request.add_lines()->set_account(account);
                request.mutable_lines()->rbegin()->set_currency("EUR");
            }
            return status_of(operators::open_accounts(host, request.actor(), request, reply));
        };
        const Status second = open("B", {"4711", iban});
        QCOMPARE(static_cast<int>(second.error_code()), static_cast<int>(StatusCode::FAILED_PRECONDITION));  // importers leave it out then
        QVERIFY2(second.error_message().find("lines[1]") == 0 && second.error_message().find("already exists at A") != std::string::npos, second.error_message().c_str());
        QCOMPARE(host.acts, 0);
        for (const char* spelling : {"DE37 9000 0001 0000 4711 08", "DE37-9000-0001-0000-4711-08", "DE37\u00a09000\u00a00001\u00a00000\u00a04711\u00a008"})
            QCOMPARE(static_cast<int>(open("B", {spelling}).error_code()), static_cast<int>(StatusCode::FAILED_PRECONDITION));
        QCOMPARE(host.acts, 0);
        QVERIFY(open("A", {iban}).ok());  // it is there, and its participant leaves it alone
        QVERIFY(open("B", {"4711", "LU289990000000471200"}).ok());
        host.feed({tests::opened("B", iban.c_str())});  // of an older version
        QVERIFY(open("B", {iban}).ok());
    }

    void an_order_that_cannot_reach_one_node_is_carried_out_at_the_others() {
        FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        host.cannot_send[NodeId::of("B")] = base::unavailable("node B went away");
        v1::OrderReply reply;
        const Status status = order_as_owner(host, retry_of(7), reply);
        QVERIFY2(status.ok(), status.error_message().c_str());
        QCOMPARE(host.orders_sent.load(), 1);
        QVERIFY2(reply.text().find("at A; B: node B went away") != std::string::npos, reply.text().c_str());
        QCOMPARE(nodes_of(reply.coverage()), std::string("A+B+"));
    }

    void coverage_of_an_order_is_the_nodes_it_concerns_and_as_of_when_they_are_known() {
        FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        host.node_facts[2].state = "down";
        v1::OrderReply reply;
        QVERIFY(order_as_owner(host, retry_of(7), reply).ok());
        QCOMPARE(nodes_of(reply.coverage()), std::string("A+B-"));
        QCOMPARE(reply.coverage(0).as_of_ns(), host.now_ns());
        const auto last = host.hub().with_view([](const view::View& view) { return view.node(NodeId::of("B"))->last_hlc; });
        QCOMPARE(reply.coverage(1).as_of_ns(), last);
        QVERIFY(last < host.now_ns());
    }

    void when_every_node_fails_the_error_says_whether_asking_again_makes_sense() {
        FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        host.refuses[NodeId::of("A")] = base::failed_precondition("A says no");
        host.cannot_send[NodeId::of("B")] = base::unavailable("B went away");
        v1::OrderReply reply;
        const Status status = order_as_owner(host, retry_of(7), reply);
        QCOMPARE(static_cast<int>(status.error_code()), static_cast<int>(StatusCode::UNAVAILABLE));
        QVERIFY2(status.error_message().find("A says no") != std::string::npos && status.error_message().find("B went away") != std::string::npos,
                 status.error_message().c_str());
    }

    // Its answer came late, and somebody sends it again: a slow disk may still be at it, and a crash lose it.
    void a_note_is_not_called_written_before_it_is_on_disk() {
        FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        const events::Event event = note_at_the_coordinator(7);
        host.feed({event});
        const auto request = same_note(7);
        auto& coordinator = host.node_facts.front();
        coordinator.incarnation = 1;
        coordinator.synced_lsn = 8;
        v1::OrderReply reply;
        Status status = order_as_owner(host, request, reply);
        QCOMPARE(status.error_code(), StatusCode::DEADLINE_EXCEEDED);
        QVERIFY2(status.error_message().starts_with("node T has not logged the action yet"), status.error_message().c_str());
        coordinator.synced_lsn = 9;
        status = order_as_owner(host, request, reply);
        QVERIFY2(status.ok(), status.error_message().c_str());
        QCOMPARE(reply.text(), std::string("done: logged at T"));
        QCOMPARE(host.acts, 0);
        coordinator.incarnation = 2;  // only its log knows whether the note has outlived the crash
        QVERIFY(order_as_owner(host, request, reply).ok());
        QCOMPARE(host.acts, 1);
        host.past[event.xid] = {event};
        QVERIFY(order_as_owner(host, request, reply).ok());
        QCOMPARE(host.acts, 1);
    }
    // It was told of a node that has begun anew since, and is down, suspended, or behind with its indexes.
    void an_order_counts_while_nobody_can_ask_the_log_that_has_it() {
        ForgetfulHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        host.feed({note_at_the_coordinator(7)});
        auto& coordinator = host.node_facts.front();
        coordinator.incarnation = 2;
        host.unasked = {coordinator.node};
        v1::OrderReply reply;
        for (const char* state : {"down", "suspended", "up"}) {
            coordinator.state = state;
            QVERIFY(order_as_owner(host, same_note(7), reply).ok());
            QCOMPARE(reply.text(), std::string("done: logged at T"));
            QCOMPARE(host.acts, 0);
        }
        host.unasked = {NodeId::of("A")};  // T's was asked, and has lost it
        QVERIFY(order_as_owner(host, same_note(7), reply).ok());
        QCOMPARE(host.acts, 1);
    }
    // What was on its way to the disk when a node went down may have come there.
    void an_order_that_a_node_may_have_is_not_given_again_before_it_is_back() {
        FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        host.feed({note_at_the_coordinator(7)});
        auto& coordinator = host.node_facts.front();
        coordinator.incarnation = 1;
        coordinator.synced_lsn = 8;
        coordinator.state = "down";
        v1::OrderReply reply;
        const Status status = order_as_owner(host, same_note(7), reply);
        QCOMPARE(status.error_code(), StatusCode::DEADLINE_EXCEEDED);  // a batch does not call that refused
        QVERIFY2(status.error_message().starts_with("node T went down"), status.error_message().c_str());
        QCOMPARE(host.acts, 0);
        coordinator.incarnation = 0;  // it is still ending, and its facts are those of a life before
        coordinator.synced_lsn = 100;
        const Status ending = order_as_owner(host, same_note(7), reply);
        QCOMPARE(ending.error_code(), StatusCode::DEADLINE_EXCEEDED);
        QCOMPARE(ending.error_message(), status.error_message());
        QCOMPARE(host.acts, 0);
        coordinator.state = "up";
        coordinator.incarnation = 2;
        host.past[base::Xid{NodeId::of("T"), 1, 7}] = {note_at_the_coordinator(7)};
        QVERIFY(order_as_owner(host, same_note(7), reply).ok());
        QCOMPARE(host.acts, 0);
    }

    void a_key_keeps_what_is_final_and_nothing_else() {
        for (const auto& [code, kept] : {std::pair{ErrorCode::ok, true}, {ErrorCode::failed_precondition, true}, {ErrorCode::permission_denied, true},
                                         {ErrorCode::deadline_exceeded, false}, {ErrorCode::unavailable, false}, {ErrorCode::not_found, false},
                                         {ErrorCode::resource_exhausted, false}, {ErrorCode::internal, false}}) {
            OnceTable table;
            table.run("key", "request", [code = code] { return answer(code, "first"); });
            bool again = false;
            const auto second = table.run("key", "request", [&] { return again = true, answer(ErrorCode::ok, "second"); });
            QCOMPARE(again, !kept);
            QCOMPARE(second.reply ? *second.reply : second.reply.error().message.english(), std::string(kept ? "first" : "second"));
        }
    }

    void a_refusal_for_now_is_not_kept_and_tells_nobody_so() {
        OnceTable table;
        const auto first = table.run("key", "request", [] { return base::Error{.code = ErrorCode::failed_precondition, .message = "wait", .provisional = true}; });
        QCOMPARE(first.reply.error().message, std::string("wait"));
        QVERIFY(!first.refused);
        QCOMPARE(table.run("key", "request", [] { return answer(ErrorCode::ok, "second"); }).reply.value(), std::string("second"));
    }

    void the_key_of_another_request_is_refused() {
        OnceTable table;
        table.run("key", "abort payment 7", [] { return answer(ErrorCode::ok); });
        bool ran = false;
        const auto other = table.run("key", "abort payment 8", [&] { return ran = true, answer(ErrorCode::ok); });
        QVERIFY(!ran);
        QCOMPARE(static_cast<int>(other.reply.error().code), static_cast<int>(ErrorCode::invalid_argument));
        QVERIFY(other.reply.error().message.find("idempotency_key") == 0);
    }

    void a_second_call_with_a_key_waits_for_the_first_and_gets_its_answer() {
        OnceTable table;
        std::atomic<bool> at_work{false}, go_on{false};
        std::thread first([&] {
            table.run("key", "request", [&] {
                at_work = true;
                while (!go_on) std::this_thread::yield();
                return answer(ErrorCode::ok, "first");
            });
        });
        while (!at_work) std::this_thread::yield();
        std::string got;
        std::atomic<pid_t> caller{0};
        std::thread second([&] {
            caller = ::gettid();
            got = table.run("key", "request", [] { return answer(ErrorCode::ok, "second"); }).reply.value();
        });
        const bool waited = QTest::qWaitFor([&] { return thread_is_blocked(caller); }, 60'000);
        go_on = true;
        first.join();
        second.join();
        QVERIFY(waited);
        QCOMPARE(got, std::string("first"));
    }
};

INDOUBT_TEST(ActsTest);
#include "acts_test.moc"
