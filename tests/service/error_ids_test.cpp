// SPDX-License-Identifier: GPL-3.0-or-later
// The message ids of an error reach the caller of a real gRPC call, and never make the trailers too large.
#include <grpcpp/create_channel.h>
#include <grpcpp/security/server_credentials.h>
#include <grpcpp/server_builder.h>

#include <QTemporaryDir>

#include "base/reason_code.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/transport/status.h"
#include "service/actions/account_actions.h"
#include "service/fake_service.h"
#include "service/payments/submission.h"
#include "support/test_main.h"
#include "wire/codec.h"

using namespace indoubt;

class ErrorIdsTest : public QObject {
    Q_OBJECT

    struct FailingService : v1::OperatorService::Service {
        grpc::Status status;
        grpc::Status GetClock(grpc::ServerContext*, const v1::GetClockRequest*, v1::GetClockReply*) override { return status; }
    };

    static base::Error received(const base::Error& error) {
        const QTemporaryDir directory;
        const std::string address = "unix:" + directory.filePath("s").toStdString();
        FailingService service;
        service.status = transport::to_status(error);
        grpc::ServerBuilder builder;
        const auto server = builder.AddListeningPort(address, grpc::InsecureServerCredentials()).RegisterService(&service).BuildAndStart();
        const auto stub = v1::OperatorService::NewStub(grpc::CreateChannel(address, grpc::InsecureChannelCredentials()));
        grpc::ClientContext context;
        v1::GetClockReply reply;
        return transport::to_error(stub->GetClock(&context, {}, &reply));
    }

  private slots:
    void the_ids_arrive_with_the_message_and_the_reason() {
        const auto error = base::failed_precondition(msg("%1: %2", "Zoë 100%", msg("node %1 is down", "A")), base::ReasonCode::port_in_use);
        const base::Error got = received(error);
        QVERIFY(got == error);
        QVERIFY(!got.message.ids().empty());
        QCOMPARE(got.message.ids(), error.message.ids());
    }

    void a_failed_payment_keeps_the_ids_and_the_reason_of_its_error() {
        const auto error = base::unavailable(msg("node %1 is down", "A"), base::ReasonCode::data_too_new);
        tests::FakeService service;
        service.host.on_payment = [&](const operators::ProgressCallback& progress) { progress(operators::failed_with(error)); };
        const auto stub = v1::OperatorService::NewStub(grpc::CreateChannel(service.address, grpc::InsecureChannelCredentials()));
        grpc::ClientContext context;
        context.AddMetadata("authorization", "Bearer " + std::string(64, 'a'));
        v1::SubmitRequest request;
        request.mutable_payment()->ParseFromString(wire::encode_payment(*tests::transfer("key", "A", "A-1", "B", "B-1", 40)));
        v1::SubmitReply reply;
        const base::Error got = transport::to_error(stub->Submit(&context, request, &reply));
        QVERIFY2(got == error, got.message.english().c_str());
        QCOMPARE(got.message.ids(), error.message.ids());
    }

    void an_invalid_account_line_is_named_without_losing_the_ids() {
        tests::FakeHost host;
        const operators::RequestedAccount good{{"A-1", "Ana", {}, 0}, "EUR"}, overdrawn{{"A-2", "Ben", {}, -1}, "EUR"};
        const Text got = operators::open_accounts(host, {}, base::NodeId::of("A"), {good, overdrawn}).error().message;
        const Text expected = "lines[1]." + msg("posted_minor: the opening balance must not be negative");
        QCOMPARE(got.english(), expected.english());
        QCOMPARE(got.ids(), expected.ids());
    }

    void ids_that_would_exceed_the_trailer_limit_are_left_out() {
        Text many_ids, many_escapes;
        for (int i = 0; i < 800; ++i) many_ids += msg("%1; ", i);
        for (int i = 0; i < 400; ++i) many_escapes += msg("%1", "éé");
        for (const Text& message : {many_ids, many_escapes}) {
            const auto error = base::unavailable(message, base::ReasonCode::port_in_use);
            const base::Error got = received(error);
            QVERIFY(got == error);
            QCOMPARE(got.message.ids(), std::string());
        }
    }
};

INDOUBT_TEST(ErrorIdsTest);
#include "error_ids_test.moc"
