// SPDX-License-Identifier: GPL-3.0-or-later
// Every method of the service requires a permission, and a caller without it is rejected before anything happens.
#include "service/access/permissions.h"

#include <google/protobuf/dynamic_message.h>
#include <grpcpp/create_channel.h>
#include <grpcpp/generic/generic_stub.h>

#include "client/api/rule_calls.h"
#include "indoubt/v1/operator_service.pb.h"
#include "net/security/token.h"
#include "service/access/refusals.h"
#include "service/convert/attempts.h"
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

// Keeps the notes that are logged.
class SlowHost : public tests::FakeHost {
  public:
    std::vector<events::Event> written;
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
    return {"abort", {}, xid, "1766-many/" + xid.text()};
}

const google::protobuf::Message& empty_request(const google::protobuf::MethodDescriptor& method) {
    return *google::protobuf::MessageFactory::generated_factory()->GetPrototype(method.input_type());
}

// The size of the logged bulk action; 0 if the notes do not form exactly one.
std::size_t counted_in(const SlowHost& host) {
    std::vector<view::GivenOrder> orders;
    for (const auto& event : host.written) {
        orders.push_back(*view::given_order(event));
        orders.back().xid = {base::NodeId::of("T"), 1, orders.size()};  // these payments are unknown to the host
        orders.back().press = "refused/1766-many";
    }
    const auto bulk_actions = view::bulk_actions_in(orders);
    return bulk_actions.size() == 1 ? bulk_actions[0].all : 0;
}

}  // namespace

class PermissionsTest : public QObject {
    Q_OBJECT
  private slots:
    void the_table_has_one_row_for_each_method() {
        const auto& service = service_of_operators();
        QCOMPARE(static_cast<int>(rpcs::policies().size()), service.method_count());
        for (int i = 0; i < service.method_count(); ++i) {
            const auto& method = *service.method(i);
            const rpcs::Policy* policy = rpcs::policy_of(method.name());
            QVERIFY2(policy, (method.name() + " is missing from backend/rpcs/table.cpp").c_str());
            QCOMPARE(rpcs::policy_of_request(method.input_type()->name()), policy);
            if (!policy->audit_field.empty()) QVERIFY(method.input_type()->FindFieldByName(std::string(policy->audit_field)));
            if (policy->permission == rpcs::Right::look) continue;
            QVERIFY2(policy->served_by == rpcs::ServedBy::primary, method.name().c_str());
            QVERIFY2(!operators::attempt_of(empty_request(method)).name.empty(), method.name().c_str());
        }
    }
    void every_unary_method_has_a_handler() {
        tests::FakeService service;
        grpc::GenericStub stub(grpc::CreateChannel(service.address, grpc::InsecureChannelCredentials()));
        const auto& methods = service_of_operators();
        for (int i = 0; i < methods.method_count(); ++i) {
            const auto& method = *methods.method(i);
            if (method.server_streaming() || method.client_streaming()) continue;
            QVERIFY2(call_empty(stub, method.name(), "wrong").error_code() == grpc::StatusCode::UNAUTHENTICATED, method.name().c_str());
        }
    }
    void a_read_only_user_is_rejected_by_all_other_methods() {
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
            const bool may = operators::requirement_of(empty_request(*method)).rights == operators::Right::look;
            const grpc::Status status = call_empty(stub, method->name(), *token);
            QVERIFY2((status.error_code() != grpc::StatusCode::PERMISSION_DENIED) == may,
                     (method->name() + ": " + status.error_message()).c_str());
            turned_away += may ? 0 : 1;
        }
        QVERIFY(turned_away >= 9);
        QTRY_COMPARE(service.host.refusals.load(), turned_away);  // each rejection is logged
        QCOMPARE(service.host.acts, before);
    }
    void a_read_only_user_cannot_see_webhook_secrets() {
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
    // A later retry of the action must not be reported as already recorded.
    void rejections_of_a_bulk_action_are_grouped() {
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
    // Logging 300 rows would be too many, and reporting a count of 100 would be wrong.
    void the_row_of_a_bulk_action_counts_its_rejections() {
        SlowHost host;
        operators::Refusals refusals(host);
        for (std::uint64_t number = 1; number <= 300; ++number) refusals.write(one_of_many(number), "Ana", true, "it is decided");
        refusals.stop();
        QVERIFY(host.written.size() < 110);
        QCOMPARE(counted_in(host), std::size_t{300});
    }
    // A client pauses between payments. Its last rejection carries the total.
    void a_slow_bulk_action_is_counted_completely() {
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
    // The reason for a rejection may begin with user input.
    void a_reason_is_not_mistaken_for_a_count() {
        SlowHost host;
        operators::Refusals refusals(host);
        for (const std::uint64_t number : {1, 2})
            refusals.write(one_of_many(number), "Ana", true,
                           "number 9000 of one order for many payments, of which not all are written down: no");
        refusals.stop();
        QCOMPARE(counted_in(host), std::size_t{2});
    }
    void a_loop_of_refusals_does_not_fill_the_disk() {
        tests::FakeHost host;
        operators::Refusals refusals(host);
        for (int i = 0; i < 100'000; ++i) refusals.write({"pay"}, "Chen Li", false, "no");
        refusals.stop();
        QVERIFY2(host.refusals >= 100 && host.refusals < 120, std::to_string(host.refusals).c_str());
    }
    void rejections_under_changing_names_do_not_fill_the_disk() {
        tests::FakeHost host;
        operators::Refusals refusals(host);
        for (int i = 0; i < 100'000; ++i) refusals.write({"pay"}, "job " + std::to_string(i), true, "no");
        refusals.stop();
        QCOMPARE(host.refusals.load(), 1000);
    }
};

INDOUBT_TEST(PermissionsTest);
#include "permissions_test.moc"
