// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=300
// The rate of Submit over HTTP and over gRPC, by turns on one daemon. Both have 32 blocking clients with a connection each.
// The payments are the transfers of the guide, whose legs the service derives.
#include <fmt/format.h>
#include <httplib.h>

#include <atomic>
#include <thread>

#include "cli/process.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/transport/channel.h"
#include "support/test_main.h"

using namespace indoubt;

class HttpBenchTest : public QObject {
    Q_OBJECT
    static constexpr std::string_view transfer_json =
        "{{\"wait\": \"WAIT_APPLIED\", \"payment\": {{\"idempotencyKey\": \"{0}\", \"amount\": {3}, "
        "\"debtor\": {{\"account\": \"{1}\"}}, \"creditor\": {{\"account\": \"{2}\"}}}}}}";
    static constexpr int clients = 32, accounts = 1000, rounds = 5;
    static constexpr std::chrono::seconds round_time{4};

    // Pays once, and says whether the payment committed.
    using Pay = std::function<bool(const std::string& key, const std::string& debtor, const std::string& creditor)>;
    std::atomic<int> m_payments = 0, m_failures = 0;

    static int free_port() {
        httplib::Server probe;
        const int port = probe.bind_to_any_port("127.0.0.1");
        const std::jthread listener([&] { probe.listen_after_bind(); });
        while (!probe.is_running()) std::this_thread::yield();
        probe.stop();
        return port;
    }

    double rate(const std::function<Pay()>& connect) {
        const int before = m_payments;
        const auto start = std::chrono::steady_clock::now();
        {
            std::vector<std::jthread> threads(clients);
            for (std::jthread& thread : threads)
                thread = std::jthread([&] {
                    const Pay pay = connect();
                    while (std::chrono::steady_clock::now() < start + round_time) {
                        const int number = ++m_payments, account = 1 + number % accounts;
                        if (!pay(std::to_string(number), fmt::format("A-{:06}", account), fmt::format("B-{:06}", account))) ++m_failures;
                    }
                });
        }
        return (m_payments - before) / std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
    }

  private slots:
    void submit_over_http_and_grpc() {
        const int http_port = free_port();
        const tests::Daemon daemon(
            {"--bench-accounts", QString::number(accounts), "--listen", "127.0.0.1:0", "--http", QString("127.0.0.1:%1").arg(http_port)});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QFile token_file(daemon.token_file());
        QVERIFY(token_file.open(QIODevice::ReadOnly));
        const std::string authorization = "Bearer " + token_file.readAll().trimmed().toStdString();
        const std::string url = "http://127.0.0.1:" + std::to_string(http_port), address = daemon.address().toStdString();

        const auto over_http = [&]() -> Pay {
            auto client = std::make_shared<httplib::Client>(url);
            client->set_keep_alive(true);
            client->set_tcp_nodelay(true);
            return [&, client](const std::string& key, const std::string& debtor, const std::string& creditor) {
                const std::string body = fmt::format(transfer_json, key, debtor, creditor, "{\"minor\": 1, \"currency\": \"EUR\"}");
                const auto reply =
                    client->Post("/indoubt.v1.OperatorService/Submit", {{"Authorization", authorization}}, body, "application/json");
                return reply && reply->body.find("OUTCOME_COMMIT") != std::string::npos;
            };
        };
        const auto over_grpc = [&]() -> Pay {
            const std::shared_ptr stub = v1::OperatorService::NewStub(transport::open_channel(address, transport::Use::calls));
            return [&, stub](const std::string& key, const std::string& debtor, const std::string& creditor) {
                v1::SubmitRequest request;
                request.set_wait(v1::WAIT_APPLIED);
                v1::Payment& payment = *request.mutable_payment();
                payment.set_idempotency_key(key);
                payment.mutable_amount()->set_minor(1);
                payment.mutable_amount()->set_currency("EUR");
                payment.mutable_debtor()->set_account(debtor);
                payment.mutable_creditor()->set_account(creditor);
                grpc::ClientContext context;
                context.AddMetadata("authorization", authorization);
                v1::SubmitReply reply;
                return stub->Submit(&context, request, &reply).ok() && reply.outcome() == v1::OUTCOME_COMMIT;
            };
        };
        for (int round = 1; round <= rounds; ++round) {
            const double grpc_rate = rate(over_grpc), http_rate = rate(over_http);
            qInfo("round %d: gRPC %.0f, HTTP %.0f payments/s, ratio %.2f", round, grpc_rate, http_rate, http_rate / grpc_rate);
        }
        QCOMPARE(m_failures.load(), 0);
    }
};

INDOUBT_TEST(HttpBenchTest);
#include "http_bench_test.moc"
