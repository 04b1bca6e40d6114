// SPDX-License-Identifier: GPL-3.0-or-later
// An older service ignores unknown request fields and reports success. The client knows which fields would be ignored.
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

// Accepts every action and implements none of the later features.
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
    void a_note_with_a_reminder_is_not_sent_to_a_service_without_reminders() {
        OlderService service;
        const auto timed = service.client->order(note("the bank calls back", 1'766'318'400'000'000'000));
        QVERIFY(!timed.ok());
        QVERIFY2(timed.error().message.find("does not support reminders") != std::string::npos, timed.error().message.c_str());
        QVERIFY(service.written.empty());
        QVERIFY(service.client->order(note("the bank calls back", 0)).ok());
        QVERIFY(service.client->order(note("nothing to do", -1)).ok());  // no reminder is involved
        QCOMPARE(service.written.size(), std::size_t{2});
    }

    // `indoubtctl alerts` then falls back to reading all events.
    void a_service_without_the_problems_query_is_distinguished_from_a_failure() {
        OlderService service;
        const auto delivered = service.client->rules().what_is_wrong();
        QVERIFY(!delivered.ok() && delivered.error().code == base::ErrorCode::unimplemented);
    }

    void a_service_with_reminders_receives_the_time() {
        OlderService service;
        service.reminds = true;
        QVERIFY(service.client->order(note("the bank calls back", 1'766'318'400'000'000'000)).ok());
        QCOMPARE(service.written.size(), std::size_t{1});
    }
};

INDOUBT_TEST(OlderServiceTest);
#include "older_service_test.moc"
