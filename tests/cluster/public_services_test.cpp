// SPDX-License-Identifier: GPL-3.0-or-later
// What any gRPC client finds: health and reflection beside the operator service, all behind the token; and a stop that does not wait.
#include <grpcpp/create_channel.h>
#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/security/credentials.h>

#include <fstream>
#include <future>

#include "indoubt/v1/operator_service.grpc.pb.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

std::string bytes_of(const grpc::ByteBuffer& buffer) {
    std::vector<grpc::Slice> slices;
    std::string text;
    if (buffer.Dump(&slices).ok())
        for (const auto& slice : slices) text.append(reinterpret_cast<const char*>(slice.begin()), slice.size());
    return text;
}

struct Stranger {
    explicit Stranger(tests::LiveCluster& live) : channel(grpc::CreateChannel(live.cluster().address(), grpc::InsecureChannelCredentials())) {
        std::ifstream(live.cluster().token_file()) >> token;
    }
    void prepare(grpc::ClientContext& context, bool with_token) const {
        context.set_deadline(std::chrono::system_clock::now() + std::chrono::seconds(5));
        if (with_token) context.AddMetadata("authorization", "Bearer " + token);
    }
    // A call of which nothing is known but its name and bytes.
    std::pair<grpc::Status, std::string> unary(const std::string& method, const std::string& request, bool with_token) const {
        grpc::GenericStub stub(channel);
        grpc::ClientContext context;
        prepare(context, with_token);
        grpc::Slice slice(request);
        grpc::ByteBuffer out(&slice, 1), in;
        std::promise<grpc::Status> done;
        stub.UnaryCall(&context, method, grpc::StubOptions(), &out, &in, [&](grpc::Status status) { done.set_value(std::move(status)); });
        const grpc::Status status = done.get_future().get();
        return {status, status.ok() ? bytes_of(in) : ""};
    }
    // One question to server reflection.
    std::pair<grpc::Status, std::string> reflect(const std::string& request, bool with_token) const {
        grpc::GenericStub stub(channel);
        grpc::ClientContext context;
        prepare(context, with_token);
        grpc::CompletionQueue queue;
        auto stream = stub.PrepareCall(&context, "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", &queue);
        void* tag = nullptr;
        bool ok = false;
        const auto next = [&] { return queue.Next(&tag, &ok) && ok; };
        stream->StartCall(nullptr);
        next();
        grpc::Slice slice(request);
        stream->WriteLast(grpc::ByteBuffer(&slice, 1), grpc::WriteOptions(), nullptr);
        next();
        grpc::ByteBuffer reply;
        stream->Read(&reply, nullptr);
        const std::string answer = next() ? bytes_of(reply) : "";
        grpc::Status status;
        stream->Finish(&status, nullptr);
        next();
        queue.Shutdown();
        while (queue.Next(&tag, &ok)) continue;
        return {status, answer};
    }
    std::shared_ptr<grpc::Channel> channel;
    std::string token;
};

}  // namespace

class PublicServicesTest : public QObject {
    Q_OBJECT

  private slots:
    void health_says_serving_to_whoever_has_the_token() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const Stranger stranger(live);
        const auto [status, reply] = stranger.unary("/grpc.health.v1.Health/Check", "", true);
        QVERIFY2(status.ok(), status.error_message().c_str());
        QCOMPARE(reply, std::string("\x08\x01", 2));  // status: SERVING
        QVERIFY(!stranger.unary("/grpc.health.v1.Health/Check", "", false).first.ok());
    }

    void reflection_names_the_operator_service_to_whoever_has_the_token() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const Stranger stranger(live);
        const auto [status, reply] = stranger.reflect("\x3a\x01*", true);  // list_services: "*"
        QVERIFY2(status.ok(), status.error_message().c_str());
        QVERIFY(reply.find("indoubt.v1.OperatorService") != std::string::npos);
        QCOMPARE(stranger.reflect("\x3a\x01*", false).second, std::string());
    }

    void reflection_describes_the_service_and_what_its_calls_take() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const Stranger stranger(live);
        // file_containing_symbol: the files that a generic client builds a call from
        const auto [status, service] = stranger.reflect("\x22\x1aindoubt.v1.OperatorService", true);
        QVERIFY2(status.ok(), status.error_message().c_str());
        for (const char* part : {"operator_service.proto", "Submit", "ListTransactions", ".indoubt.v1.SubmitRequest"})
            QVERIFY2(service.find(part) != std::string::npos, part);
        const std::string messages = stranger.reflect("\x22\x18indoubt.v1.SubmitRequest", true).second;
        QVERIFY(messages.find("allow_duplicate") != std::string::npos);
    }

    void health_knows_the_service_by_name() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const Stranger stranger(live);
        const auto [status, reply] = stranger.unary("/grpc.health.v1.Health/Check", "\x0a\x1aindoubt.v1.OperatorService", true);
        QVERIFY2(status.ok(), status.error_message().c_str());
        QCOMPARE(reply, std::string("\x08\x01", 2));
        QCOMPARE(stranger.unary("/grpc.health.v1.Health/Check", "\x0a\x04none", true).first.error_code(), grpc::StatusCode::NOT_FOUND);
    }

    void every_service_reports_a_missing_or_wrong_token() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        Stranger stranger(live);
        for (const bool wrong : {false, true}) {
            if (wrong) stranger.token.back() = stranger.token.back() == '0' ? '1' : '0';
            for (const char* method : {"/grpc.health.v1.Health/Check", "/indoubt.v1.OperatorService/GetInfo"}) {
                const grpc::Status status = stranger.unary(method, "", wrong).first;
                QVERIFY2(status.error_code() == grpc::StatusCode::UNAUTHENTICATED, status.error_message().c_str());
                QVERIFY2(status.error_message().find("token") != std::string::npos, status.error_message().c_str());
            }
            const grpc::Status status = stranger.reflect("\x3a\x01*", wrong).first;
            QVERIFY2(status.error_code() == grpc::StatusCode::UNAUTHENTICATED, status.error_message().c_str());
            QVERIFY2(status.error_message().find("token") != std::string::npos, status.error_message().c_str());
        }
    }

    // To read the token file again, as for a wrong token, would help nobody here.
    void a_token_without_its_scheme_is_not_called_wrong() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const Stranger stranger(live);
        grpc::ClientContext context;
        context.AddMetadata("authorization", stranger.token);
        v1::ClusterInfo info;
        const grpc::Status status = v1::OperatorService::NewStub(stranger.channel)->GetInfo(&context, v1::GetInfoRequest(), &info);
        QCOMPARE(status.error_code(), grpc::StatusCode::UNAUTHENTICATED);
        QVERIFY2(status.error_message().find("does not begin with 'Bearer '") != std::string::npos, status.error_message().c_str());
    }

    void a_generic_client_gets_readable_events_and_answers_that_name_the_field() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(live.client().submit(tests::story_payment("PLAIN"), std::nullopt, client::Wait::applied).ok());
        const Stranger stranger(live);
        auto stub = v1::OperatorService::NewStub(stranger.channel);
        grpc::ClientContext watching;
        stranger.prepare(watching, true);
        auto reader = stub->Watch(&watching, v1::WatchRequest());
        v1::WatchReply reply;
        for (int events = 0; events <= 5; events += reply.batch().events_size()) {
            QVERIFY(reader->Read(&reply));
            QVERIFY(reply.batch().packed().empty());
        }
        QVERIFY(reply.epoch() != 0);
        watching.TryCancel();
        reader->Finish();

        grpc::ClientContext wrong;
        stranger.prepare(wrong, true);
        v1::SubmitRequest request;
        request.mutable_payment()->mutable_amount()->set_currency("XXQ");
        v1::SubmitReply answer;
        const grpc::Status status = stub->Submit(&wrong, request, &answer);
        QCOMPARE(status.error_code(), grpc::StatusCode::INVALID_ARGUMENT);
        QVERIFY2(status.error_message().find("payment.") != std::string::npos, status.error_message().c_str());
    }

    void the_same_key_twice_is_one_act() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const Stranger stranger(live);
        auto stub = v1::OperatorService::NewStub(stranger.channel);
        v1::AddFaultRequest request;
        request.set_rule("drop YES from A to T");
        request.set_actor("Ana");
        request.set_idempotency_key("one-intent");
        std::uint64_t first = 0;
        for (int i = 0; i < 2; ++i) {
            grpc::ClientContext context;
            stranger.prepare(context, true);
            v1::AddFaultReply reply;
            QVERIFY(stub->AddFault(&context, request, &reply).ok());
            if (i == 0) first = reply.fault().id();
            QCOMPARE(reply.fault().id(), first);
        }
        QCOMPARE(live.client().faults()->size(), std::size_t{1});
    }

    void stop_waits_for_no_reader_and_no_payment() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        tests::FoldingSink sink;
        auto client = client::connect({{live.cluster().address(), live.cluster().token_file().string()}}).value();
        auto watching = client->watch(sink, 0);
        auto session = client->submit_session();
        QVERIFY(live.client().add_fault("hold any from C to T", "Ana").ok());
        for (int i = 0; i < 20; ++i) session->submit(tests::story_payment("HANG-" + std::to_string(i), 100, 10), client::Wait::applied, [](const base::Result<client::SubmitReply>&) {});
        QTRY_VERIFY(sink.view().size() > 0);
        QElapsedTimer timer;
        timer.start();
        live.stop();
        qInfo("stop took %lld ms", static_cast<long long>(timer.elapsed()));
        QVERIFY(timer.elapsed() < 30'000);  // it waits for none of them
    }

    void at_level_all_every_message_of_every_payment_is_told() {
        tests::LiveCluster live;
        auto options = live.options();
        options.trace = cluster::TraceLevel::all;
        options.inquiry_first_ms = options.retry_first_ms = 600'000;  // Retries on a busy machine would change the count.
        QVERIFY(live.start(options).ok());
        tests::FoldingSink sink;
        auto watching = live.client().watch(sink, 0);
        for (int i = 0; i < 10; ++i) QVERIFY(live.client().submit(tests::story_payment("ALL-" + std::to_string(i), 100, 10), std::nullopt, client::Wait::applied).ok());
        const auto sends = [&] {
            int count = 0;
            for (const auto& event : sink.seen()) count += event.kind == events::EventKind::send;
            return count;
        };
        QTRY_COMPARE(sends(), 120);
        // Every seq of every life is there, once.
        std::map<std::string, std::uint64_t> last;
        std::map<std::string, std::uint64_t> count;
        for (const auto& event : sink.seen()) {
            last[event.node.name()] = std::max(last[event.node.name()], event.seq);
            ++count[event.node.name()];
        }
        QVERIFY(count == last);
    }
};

INDOUBT_TEST(PublicServicesTest);
#include "public_services_test.moc"
