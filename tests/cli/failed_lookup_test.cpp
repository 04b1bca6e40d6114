// SPDX-License-Identifier: GPL-3.0-or-later
// A command that cannot look an account up must not assume that the account does not exist.
#include <grpcpp/server.h>

#include <atomic>

#include "cli/process.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/transport/channel.h"
#include "rpcs/api_level.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

// Has no accounts, and fails the lookup with the given number.
struct UnreliableLookups : v1::OperatorService::Service {
    std::atomic<int> failing = 0, lookups = 0, openings = 0;

    grpc::Status GetInfo(grpc::ServerContext*, const v1::GetInfoRequest*, v1::ClusterInfo* reply) override {
        reply->set_api_level(rpcs::api_level);
        return grpc::Status::OK;
    }
    grpc::Status ListAccounts(grpc::ServerContext*, const v1::ListAccountsRequest*, v1::ListAccountsReply*) override {
        return ++lookups == failing ? grpc::Status(grpc::StatusCode::INTERNAL, "the accounts cannot be read") : grpc::Status::OK;
    }
    grpc::Status OpenAccounts(grpc::ServerContext*, const v1::OpenAccountsRequest*, v1::OpenAccountsReply* reply) override {
        reply->set_opened(++openings);
        return grpc::Status::OK;
    }
};

}  // namespace

class FailedLookupTest : public QObject {
    Q_OBJECT
  private slots:
    void no_account_is_opened_after_any_failed_lookup() {
        UnreliableLookups service;
        int port = 0;
        grpc::ServerBuilder builder;
        QVERIFY(transport::listen_on(builder, "127.0.0.1:0", &port));
        const auto server = builder.RegisterService(&service).BuildAndStart();
        const tests::Daemon home;  // It provides only a token file and private directories.
        const auto open = [&] {
            service.lookups = service.openings = 0;
            return home.ctl({"--connect", QString("127.0.0.1:%1").arg(port), "--token-file", home.token_file(), "account", "open", "W-1",
                             "--node", "B"});
        };
        const auto opened = open();
        const int lookups = service.lookups;
        QVERIFY2(opened.code == 0 && service.openings == 1 && lookups > 0, opened.text());
        for (service.failing = 1; service.failing <= lookups; ++service.failing) {
            const auto refused = open();
            QCOMPARE(service.openings.load(), 0);
            QVERIFY2(refused.code != 0 && refused.err.contains("the accounts cannot be read"), refused.text());
        }
    }

    void no_number_or_alias_is_reused_while_its_bank_does_not_start() {
        tests::Daemon daemon;
        QVERIFY(daemon.up());
        const QString iban = "DE89370400440532013000", alias = "ann@example.org";
        QCOMPARE(daemon.ctl({"account", "open", iban, "--node", "B"}).code, 0);
        QCOMPARE(daemon.ctl({"account", "open", "W-1", "--node", "B", "--alias", alias}).code, 0);
        QCOMPARE(daemon.ctl({"account", "open", "W-2", "--node", "C"}).code, 0);
        daemon.stop();
        QVERIFY(QFile::remove(daemon.data() + "/B.db"));
        daemon.start();
        QVERIFY(daemon.up());
        for (const QStringList& command : {QStringList{"account", "open", iban, "--node", "C"},
                                           {"account", "open", "W-1", "--node", "C"},
                                           {"account", "set", "W-2", "--alias", alias, "--reason", "a test"}}) {
            const auto refused = daemon.ctl(command);
            QVERIFY2(refused.code != 0 && refused.err.contains("node B did not start"), refused.text());
        }
        const auto repeated = daemon.ctl({"account", "open", "W-2", "--node", "C"});
        QVERIFY2(repeated.out.contains("already"), repeated.text());
    }
};

INDOUBT_TEST(FailedLookupTest);
#include "failed_lookup_test.moc"
