// SPDX-License-Identifier: GPL-3.0-or-later
// How the client joins the pages of a payment list, against a service that answers from a script.
#include <grpcpp/security/server_credentials.h>
#include <grpcpp/server_builder.h>

#include <QFile>
#include <QTemporaryDir>
#include <cstdint>
#include <fstream>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "client/api/convert.h"
#include "client/api/operator_client.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "rpcs/api_level.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

class PagedService final : public v1::OperatorService::Service {
  public:
    PagedService() {
        const QString token = m_directory.filePath("token");
        std::ofstream(token.toStdString()) << std::string(64, 'a') << "\n";
        QFile::setPermissions(token, QFile::ReadOwner | QFile::WriteOwner);
        const std::string address = "unix:" + m_directory.filePath("s").toStdString();
        grpc::ServerBuilder builder;
        builder.AddListeningPort(address, grpc::InsecureServerCredentials());
        builder.RegisterService(this);
        m_server = builder.BuildAndStart();
        client = client::connect({{address, token.toStdString()}}).value();
    }
    ~PagedService() override { m_server->Shutdown(); }

    // The page for `token` holds two payments.
    v1::ListTransactionsReply& page(const std::string& token, const std::string& next) {
        auto& reply = m_pages[token];
        for (int i = 0; i < 2; ++i)
            indoubt::client::to_message(base::Xid{base::NodeId::of("T"), 1, m_counter--}, *reply.add_transactions()->mutable_xid());
        reply.set_next_page_token(next);
        return reply;
    }
    grpc::Status GetInfo(grpc::ServerContext*, const v1::GetInfoRequest*, v1::ClusterInfo* reply) override {
        reply->set_api_level(rpcs::api_level);
        return grpc::Status::OK;
    }
    grpc::Status ListTransactions(grpc::ServerContext*, const v1::ListTransactionsRequest* request,
                                  v1::ListTransactionsReply* reply) override {
        *reply = m_pages.at(request->page_token());
        return grpc::Status::OK;
    }

    std::unique_ptr<client::OperatorClient> client;

  private:
    QTemporaryDir m_directory;
    std::map<std::string, v1::ListTransactionsReply> m_pages;
    std::uint64_t m_counter = 100;
    std::unique_ptr<grpc::Server> m_server;
};

}  // namespace

class ListPagesTest : public QObject {
    Q_OBJECT
  private slots:
    void the_list_continues_until_its_limit_or_the_last_page() {
        PagedService service;
        service.page("", "second");
        service.page("second", "third");
        service.page("third", "");
        const auto all = service.client->list("", 100);
        QVERIFY(all.ok());
        QCOMPARE(all->transactions.size(), std::size_t{6});
        QCOMPARE(all->matched.value_or(0), std::uint64_t{6});
        QVERIFY(all->complete_until.exact());
        const auto some = service.client->list("", 4);
        QCOMPARE(some->transactions.size(), std::size_t{4});
        QVERIFY(!some->matched);
    }

    void a_log_that_one_page_lacked_makes_the_whole_list_incomplete() {
        PagedService service;
        v1::CompleteUntil& bound = *service.page("", "second").mutable_complete_until();
        bound.set_reason(v1::CompleteUntil::REASON_UNREADABLE_LOG);
        bound.set_detail("T is not up");
        service.page("second", "");
        const auto all = service.client->list("", 100);
        QVERIFY(all.ok() && !all->complete_until.exact());
        QCOMPARE(all->transactions.size(), std::size_t{4});
        QCOMPARE(all->complete_until.detail.english(), std::string("T is not up"));
    }
};

INDOUBT_TEST(ListPagesTest);
#include "list_pages_test.moc"
