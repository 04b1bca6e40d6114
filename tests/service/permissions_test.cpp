// SPDX-License-Identifier: GPL-3.0-or-later
// Every method of the service asks for a right, and whoever lacks it is turned away before anything happens.
#include "service/access/permissions.h"

#include <google/protobuf/dynamic_message.h>
#include <grpcpp/create_channel.h>
#include <grpcpp/generic/generic_stub.h>

#include "client/api/rule_calls.h"
#include "indoubt/v1/operator_service.pb.h"
#include "net/security/token.h"
#include "service/access/refusals.h"
#include "service/convert/attempts.h"
#include "service/fake_action_context.h"
#include "service/fake_service.h"
#include "support/test_main.h"
#include "view/audit/bulk_actions.h"
#include "view/filter/order_filter.h"

using namespace indoubt;
using Change = view::UserChange::Change;

namespace {

const google::protobuf::ServiceDescriptor& service_of_operators() {
    return *google::protobuf::DescriptorPool::generated_pool()->FindServiceByName("indoubt.v1.OperatorService");
}

grpc::Status call_empty(grpc::GenericStub& stub, const std::string& method, const std::string& token) {
    grpc::ClientContext context;
    context.AddMetadata("authorization", "Bearer " + token);
    context.set_deadline(std::chrono::system_clock::now() + std::chrono::seconds(30));
    grpc::CompletionQueue queue;
    const grpc::Slice nothing("", 0);
    grpc::ByteBuffer request(&nothing, 1), reply;
    const auto call = stub.PrepareUnaryCall(&context, "/indoubt.v1.OperatorService/" + method, request, &queue);
    call->StartCall();
    grpc::Status status;
    call->Finish(&reply, &status, nullptr);
    void* tag = nullptr;
    bool ok = false;
    queue.Next(&tag, &ok);
    return status;
}

v1::OrderRequest claim_by(const std::string& actor) {
    v1::OrderRequest request;
    request.mutable_xid()->set_coordinator("T");
    request.mutable_xid()->set_incarnation(1);
    request.mutable_xid()->set_counter(7);
    request.set_action(v1::ORDER_ACTION_CLAIM);
    request.set_actor(actor);
    return request;
}

v1::OrderRequest order_by(const std::string& actor, v1::OrderAction action) {
    v1::OrderRequest request = claim_by(actor);
    request.set_action(action);
    return request;
}

// T has decided payment 7, on its disk.
std::vector<events::Event> decided(events::Outcome outcome) {
    events::Event decision = tests::committed(7, "INV-7")[3], sync;
    auto record = std::make_shared<events::Record>(*decision.record());
    record->outcome = outcome;
    decision.payload = events::RecordPtr(std::move(record));
    decision.lsn = sync.lsn = 8;
    sync.node = decision.node;
    sync.kind = events::EventKind::sync;
    return {decision, sync};
}

// Its nodes need their time for an order, and it keeps what is written down.
class SlowHost : public tests::FakeHost {
  public:
    std::int64_t takes_ns = 0;
    std::vector<events::Event> written;
    base::Result<> order(base::NodeId node, runtime::OperatorOrder order, operators::AnswerCallback answer) override {
        pass(takes_ns);
        return FakeHost::order(node, std::move(order), std::move(answer));
    }
    base::Result<> remark(base::NodeId node, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note,
                          operators::AnswerCallback answer) override {
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::order;
        record->xid = xid;
        record->order = note;
        events::Event event;
        event.node = node;
        event.kind = events::EventKind::append;
        event.xid = xid;
        event.payload = events::RecordPtr(std::move(record));
        written.push_back(std::move(event));
        return FakeHost::remark(node, xid, std::move(note), std::move(answer));
    }
};

operators::Attempt one_of_many(std::uint64_t number) {
    const base::Xid xid{base::NodeId::of("T"), 1, number};
    return {operators::Operation::payment_action, {}, {}, events::OrderKind::abort, xid, "1766-many/" + xid.text()};
}

const google::protobuf::Message& empty_request(const google::protobuf::MethodDescriptor& method) {
    return *google::protobuf::MessageFactory::generated_factory()->GetPrototype(method.input_type());
}

// Of the one press that was written down there; 0: they are not one.
std::size_t counted_in(const SlowHost& host) {
    std::vector<view::GivenOrder> orders;
    for (const auto& event : host.written) {
        orders.push_back(*view::given_order(event));
        orders.back().xid = {base::NodeId::of("T"), 1, orders.size()};  // nobody knows these payments here
        orders.back().press = "refused/1766-many";
    }
    const auto bulk_actions = view::bulk_actions_in(orders);
    return bulk_actions.size() == 1 ? bulk_actions[0].all : 0;
}

}  // namespace

class PermissionsTest : public QObject {
    Q_OBJECT
  private slots:
    void every_method_has_a_right() {
        const auto& service = service_of_operators();
        for (int i = 0; i < service.method_count(); ++i)
            QVERIFY2(operators::attempt_of(empty_request(*service.method(i))).operation != operators::Operation::unknown,
                     (service.method(i)->name() + " has no right: add it to backend/service/convert/attempts.cpp").c_str());
    }
    void whoever_may_only_look_is_turned_away_from_everything_else() {
        tests::FakeService service;
        const auto token = service.client->change_users({Change::add, {"Chen Li"}, {}, "Mara", "", ""});
        QVERIFY2(token.ok(), token ? "" : token.error().message.c_str());
        grpc::GenericStub stub(grpc::CreateChannel(service.address, grpc::InsecureChannelCredentials()));
        const int before = service.host.acts;
        int turned_away = 0;
        const auto& methods = service_of_operators();
        for (int i = 0; i < methods.method_count(); ++i) {
            const auto* method = methods.method(i);
            if (method->server_streaming() || method->client_streaming()) continue;
            const bool may = operators::right_for(operators::attempt_of(empty_request(*method))) == operators::Right::look;
            const grpc::Status status = call_empty(stub, method->name(), *token);
            QVERIFY2((status.error_code() != grpc::StatusCode::PERMISSION_DENIED) == may,
                     (method->name() + ": " + status.error_message()).c_str());
            turned_away += may ? 0 : 1;
        }
        QVERIFY(turned_away >= 9);
        QTRY_COMPARE(service.host.refusals.load(), turned_away);  // each is written down
        QCOMPARE(service.host.acts, before);
    }
    void whoever_may_only_look_sees_no_secret_of_a_webhook() {
        tests::FakeService service;
        const auto token = service.client->change_users({Change::add, {"Chen Li"}, {}, "Mara", "", ""});
        QVERIFY(token.ok());
        const std::string file = service.directory.filePath("chen").toStdString();
        QVERIFY(security::write_token_file(file, *token).ok());
        const auto chen = client::connect({{service.address, file}}).value();
        for (const auto& [address, seen] : {std::pair("https://mara:word@hooks.example.org/T1/secret", "https://hooks.example.org/..."),
                                            std::pair("http://127.0.0.1:9?key=secret", "http://127.0.0.1:9/..."), std::pair("", "")}) {
            QVERIFY(service.client->rules().set(rules::ChannelsChange{address}, {"Mara", ""}).ok());
            QCOMPARE(service.client->rules().list()->channels.webhook, std::string(address));
            QCOMPARE(chen->rules().list()->channels.webhook, std::string(seen));
        }
    }
    // The hub hears of no claim here, as if it were late for ever: who was first knows it all the same.
    void two_who_claim_at_once_do_not_both_have_it() {
        tests::FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        const tests::FakeActionContext action_context(host);
        v1::OrderReply reply;
        QVERIFY(action_context.order(claim_by("Ana"), reply).ok());
        const grpc::Status second = action_context.order(claim_by("Ben"), reply);
        QCOMPARE(static_cast<int>(second.error_code()), static_cast<int>(grpc::StatusCode::FAILED_PRECONDITION));
        QVERIFY2(second.error_message().starts_with("Ana has claimed it just now"), second.error_message().c_str());
    }
    void two_who_order_the_same_at_once_do_not_both_read_done() {
        tests::FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        const tests::FakeActionContext action_context(host);
        const auto order = [&](const char* actor, const char* key) {
            v1::OrderRequest request = claim_by(actor);
            request.set_action(v1::ORDER_ACTION_RETRY);
            request.set_idempotency_key(key);
            v1::OrderReply reply;
            return action_context.order(request, reply);
        };
        QVERIFY(order("Ana", "1").ok());
        const int sent = host.orders_sent;
        const grpc::Status second = order("Ben", "2");
        QCOMPARE(static_cast<int>(second.error_code()), static_cast<int>(grpc::StatusCode::FAILED_PRECONDITION));
        QVERIFY2(second.error_message().starts_with("it is done already; somebody was first: Ana had it sent again 0."),
                 second.error_message().c_str());
        QCOMPARE(host.orders_sent.load(), sent);
        QVERIFY(order("Ana", "3").ok());  // she knows
    }
    // Ben's order came while hers was under way, and waited for its turn.
    void who_comes_second_is_told_so_however_long_the_first_order_took() {
        SlowHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        host.takes_ns = 4'000'000'000;
        const tests::FakeActionContext action_context(host);
        v1::OrderReply reply;
        QVERIFY(action_context.order(order_by("Ana", v1::ORDER_ACTION_RETRY), reply).ok());
        const grpc::Status second = action_context.order(order_by("Ben", v1::ORDER_ACTION_RETRY), reply);
        QVERIFY2(second.error_message().starts_with("it is done already; somebody was first: Ana had it sent again "),
                 second.error_message().c_str());
        host.pass(3'000'000'000);
        QVERIFY(action_context.order(order_by("Ben", v1::ORDER_ACTION_RETRY), reply).ok());
    }
    void somebody_was_first_only_where_they_did_the_same_data() {
        QTest::addColumn<int>("first");
        QTest::addColumn<QString>("said");
        QTest::newRow("abort, then abort") << int(v1::ORDER_ACTION_ABORT) << "ABORT is decided";
        QTest::newRow("retry, then abort") << int(v1::ORDER_ACTION_RETRY) << "COMMIT is decided";
    }
    void somebody_was_first_only_where_they_did_the_same() {
        QFETCH(int, first);
        QFETCH(QString, said);
        const bool same = first == v1::ORDER_ACTION_ABORT;
        tests::FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        const tests::FakeActionContext action_context(host);
        v1::OrderReply reply;
        QVERIFY(action_context.order(order_by("Ana", static_cast<v1::OrderAction>(first)), reply).ok());
        host.feed(decided(same ? events::Outcome::abort : events::Outcome::commit));
        host.pass(40'000'000'000);
        const QString second = QString::fromStdString(action_context.order(order_by("Ben", v1::ORDER_ACTION_ABORT), reply).error_message());
        QVERIFY2(second.startsWith(said), qPrintable(second));
        QVERIFY2(second.endsWith("; somebody was first: Ana aborted it 40.0 s before you") == same, qPrintable(second));
        QVERIFY2(second.contains("somebody was first") == same, qPrintable(second));
    }
    // But whoever repeats the order later is not told that it is written down already.
    void refusals_of_one_press_know_each_other() {
        SlowHost host;
        for (const std::uint64_t number : {7, 8}) host.feed(tests::in_doubt(number, "INV-" + std::to_string(number)));
        operators::Refusals refusals(host);
        std::vector<std::string> keys;
        for (const std::uint64_t number : {7, 8}) {
            keys.push_back(one_of_many(number).idempotency_key);
            refusals.write(one_of_many(number), "Ana", true, "it is decided");
        }
        refusals.stop();
        QCOMPARE(host.written.size(), std::size_t{2});
        const auto press = [&](std::size_t i) { return view::given_order(host.written[i])->press; };
        QVERIFY(!press(0).empty());
        QCOMPARE(press(0), press(1));
        for (std::size_t i = 0; i < 2; ++i) QVERIFY(host.written[i].record()->order->idempotency_key != keys[i]);
    }
    // 300 rows would be too many, and 100 would be a lie.
    void the_row_of_a_press_counts_what_was_refused_of_it() {
        SlowHost host;
        operators::Refusals refusals(host);
        for (std::uint64_t number = 1; number <= 300; ++number) refusals.write(one_of_many(number), "Ana", true, "it is decided");
        refusals.stop();
        QVERIFY(host.written.size() < 110);
        QCOMPARE(counted_in(host), std::size_t{300});
    }
    // A program that takes its time between the payments: its last one is the one that tells how many there were.
    void a_slow_press_is_counted_to_its_end() {
        tests::OnFakeClock<SlowHost> host;
        operators::Refusals refusals(host);
        constexpr std::uint64_t all = 120;
        for (std::uint64_t number = 1; number <= all; ++number) {
            refusals.write(one_of_many(number), "Ana", true, "it is decided");
            if (number > 100) host.advance(std::chrono::seconds(3));
        }
        host.advance(std::chrono::seconds(100));
        refusals.stop();
        QVERIFY2(host.written.size() < 115, std::to_string(host.written.size()).c_str());
        QCOMPARE(counted_in(host), std::size_t{all});
    }
    // Why an order was refused may begin with what somebody has typed.
    void no_reason_passes_for_a_count() {
        SlowHost host;
        operators::Refusals refusals(host);
        for (const std::uint64_t number : {1, 2})
            refusals.write(one_of_many(number), "Ana", true,
                           "number 9000 of one order for many payments, of which not all are written down: no");
        refusals.stop();
        QCOMPARE(counted_in(host), std::size_t{2});
    }
    void the_owner_is_one_person_and_may_practise_in_a_sandbox_data() {
        QTest::addColumn<QString>("environment");
        QTest::addColumn<bool>("practises");
        for (const char* environment : {"sandbox", "drill", "test", "production"})
            QTest::newRow(environment) << environment << (QString(environment) == "sandbox" || QString(environment) == "drill");
    }
    void the_owner_is_one_person_and_may_practise_in_a_sandbox() {
        QFETCH(QString, environment);
        QFETCH(bool, practises);
        tests::FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        tests::FakeActionContext action_context(host, environment.toStdString());
        QVERIFY(action_context.people.change({Change::second, {}, {0, base::Currency::of("EUR")}, "Mara", "", ""}).ok());
        const auto order = [&](const char* actor, v1::OrderAction action) {
            v1::OrderRequest request = claim_by(actor);
            request.set_action(action);
            request.set_reason("the customer waits");
            v1::OrderReply reply;
            return action_context.order(request, reply);
        };
        QCOMPARE(static_cast<int>(order("Ana", v1::ORDER_ACTION_RESOLVE_ROLLBACK).error_code()),
                 static_cast<int>(grpc::StatusCode::FAILED_PRECONDITION));
        QCOMPARE(host.orders_sent.load(), 0);
        QCOMPARE(static_cast<int>(order("ana", v1::ORDER_ACTION_APPROVE).error_code()),
                 static_cast<int>(grpc::StatusCode::PERMISSION_DENIED));
        const grpc::Status other = order("Ben", v1::ORDER_ACTION_APPROVE);
        QVERIFY2(other.ok() == practises, other.error_message().c_str());
        QCOMPARE(host.orders_sent.load() > 0, practises);
    }
    // Whoever repeats their call must not read "done" where nothing was forced.
    void an_approval_that_no_node_carried_out_is_not_told_as_done() {
        tests::FakeHost host;
        host.feed(tests::in_doubt(7, "INV-7"));
        tests::FakeActionContext action_context(host);
        QVERIFY(action_context.people.change({Change::second, {}, {0, base::Currency::of("EUR")}, "Mara", "", ""}).ok());
        v1::OrderRequest asked = claim_by("Ana"), approved = claim_by("Ben");
        asked.set_action(v1::ORDER_ACTION_RESOLVE_ROLLBACK);
        asked.set_reason("the customer waits");
        asked.set_idempotency_key("ana-1");
        approved.set_action(v1::ORDER_ACTION_APPROVE);
        v1::OrderReply reply;
        QVERIFY(!action_context.order(asked, reply).ok());
        for (const char* node : {"A", "B"}) host.refuses[base::NodeId::of(node)] = {base::ErrorCode::unavailable, "went away"};
        QVERIFY(!action_context.order(approved, reply).ok());

        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::order;
        record->xid = {base::NodeId::of("T"), 1, 7};
        record->order = std::make_shared<events::OperatorNote>(
            events::OperatorNote{"Ana", "the customer waits", "", "ask to force ROLLBACK", "ana-1", 0});
        events::Event written;
        written.node = base::NodeId::of("T");
        written.lsn = 8;
        written.kind = events::EventKind::append;
        written.xid = record->xid;
        written.payload = events::RecordPtr(std::move(record));
        host.feed({written});
        host.node_facts.front().incarnation = 1;
        host.node_facts.front().synced_lsn = 8;  // of T: it is on disk
        const grpc::Status repeated = action_context.order(asked, reply);
        QVERIFY2(repeated.error_message().starts_with("Ben has approved it, and it was not carried out"),
                 (reply.text() + repeated.error_message()).c_str());
    }
    void a_loop_of_refusals_does_not_fill_the_disk() {
        tests::FakeHost host;
        operators::Refusals refusals(host);
        for (int i = 0; i < 100'000; ++i) refusals.write({operators::Operation::pay}, "Chen Li", false, "no");
        refusals.stop();
        QVERIFY2(host.refusals >= 100 && host.refusals < 120, std::to_string(host.refusals).c_str());
    }
    void nor_does_one_that_makes_up_a_name_each_time() {
        tests::FakeHost host;
        operators::Refusals refusals(host);
        for (int i = 0; i < 100'000; ++i) refusals.write({operators::Operation::pay}, "job " + std::to_string(i), true, "no");
        refusals.stop();
        QCOMPARE(host.refusals.load(), 1000);
    }
};

INDOUBT_TEST(PermissionsTest);
#include "permissions_test.moc"
