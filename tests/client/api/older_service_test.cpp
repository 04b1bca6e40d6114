// SPDX-License-Identifier: GPL-3.0-or-later
// A service of an earlier version drops what it does not know of a request, and says that all is done. The client knows what that would be.
#include <grpcpp/security/server_credentials.h>
#include <grpcpp/server_builder.h>

#include <QFile>
#include <QTemporaryDir>
#include <fstream>
#include <mutex>

#include "client/api/operator_client.h"
#include "client/api/rule_calls.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

// It takes every order, and has no word for what came later.
class OlderService final : public v1::OperatorService::Service {
  public:
    OlderService() {
        std::ofstream(m_directory.filePath("token").toStdString()) << std::string(64, 'a') << "\n";
        QFile::setPermissions(m_directory.filePath("token"), QFile::ReadOwner | QFile::WriteOwner);
        grpc::ServerBuilder builder;
        builder.AddListeningPort(m_address, grpc::InsecureServerCredentials());
        builder.RegisterService(this);
        m_server = builder.BuildAndStart();
        client = client::connect({{m_address, m_directory.filePath("token").toStdString()}}).value();
    }
    ~OlderService() override { m_server->Shutdown(); }

    grpc::Status GetInfo(grpc::ServerContext*, const v1::GetInfoRequest*, v1::ClusterInfo* reply) override {
        reply->set_keeps_dated(true);
        reply->set_reminds(reminds);
        return grpc::Status::OK;
    }
    grpc::Status Order(grpc::ServerContext*, const v1::OrderRequest* request, v1::OrderReply* reply) override {
        written.push_back(request->reason());
        reply->set_text("done: noted");
        return grpc::Status::OK;
    }

    bool reminds = false;
    std::vector<std::string> written;
    std::unique_ptr<client::OperatorClient> client;

  private:
    QTemporaryDir m_directory;
    const std::string m_address = "unix:" + m_directory.filePath("s").toStdString();
    std::unique_ptr<grpc::Server> m_server;
};

client::OrderRequest note(const char* words, std::int64_t look_again_ns) {
    client::OrderRequest request;
    request.xid = base::Xid(*base::NodeId::parse("T"), 1, 1);
    request.action = client::Action::note;
    request.reason = words;
    request.look_again_ns = look_again_ns;
    return request;
}

}  // namespace

class OlderServiceTest : public QObject {
    Q_OBJECT

  private slots:
    void a_note_with_a_time_is_not_written_where_nobody_would_be_reminded() {
        OlderService service;
        const auto timed = service.client->order(note("the bank calls back", 1'766'318'400'000'000'000));
        QVERIFY(!timed.ok());
        QVERIFY2(timed.error().message.find("does not support reminders") != std::string::npos, timed.error().message.c_str());
        QVERIFY(service.written.empty());
        QVERIFY(service.client->order(note("the bank calls back", 0)).ok());
        QVERIFY(service.client->order(note("nothing to do", -1)).ok());  // nobody is reminded there anyway
        QCOMPARE(service.written.size(), std::size_t{2});
    }

    // `indoubtctl alerts` then asks for all events, as it always did.
    void a_service_that_does_not_say_what_is_wrong_is_distinguished_from_one_that_fails() {
        OlderService service;
        const auto delivered = service.client->rules().what_is_wrong();
        QVERIFY(!delivered.ok() && delivered.error().code == base::ErrorCode::unimplemented);
    }

    void a_service_that_reminds_gets_the_time() {
        OlderService service;
        service.reminds = true;
        QVERIFY(service.client->order(note("the bank calls back", 1'766'318'400'000'000'000)).ok());
        QCOMPARE(service.written.size(), std::size_t{1});
    }
};

INDOUBT_TEST(OlderServiceTest);
#include "older_service_test.moc"
