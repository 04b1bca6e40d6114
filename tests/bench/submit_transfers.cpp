// SPDX-License-Identifier: GPL-3.0-or-later
#include "bench/submit_transfers.h"

#include <fmt/format.h>
#include <httplib.h>

#include <atomic>
#include <random>
#include <thread>

#include "cli/process.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/transport/channel.h"

namespace indoubt::tests {
namespace {

// Pays once, and says whether the payment was made.
using SubmitOnce = std::function<bool(const std::string& key, const std::string& debtor, const std::string& creditor)>;

int free_http_port() {
    httplib::Server probe;
    const int port = probe.bind_to_any_port("127.0.0.1");
    const std::jthread listener([&] { probe.listen_after_bind(); });
    while (!probe.is_running()) std::this_thread::yield();
    probe.stop();
    return port;
}

SubmitOnce connect_over_http(int port, const std::string& authorization) {
    auto client = std::make_shared<httplib::Client>("127.0.0.1", port);
    client->set_keep_alive(true);
    client->set_tcp_nodelay(true);
    return [=](const std::string& key, const std::string& debtor, const std::string& creditor) {
        const std::string body =
            fmt::format(R"({{"wait": "WAIT_APPLIED", "payment": {{"idempotencyKey": "{}", "debtor": {{"account": "{}"}},)"
                        R"("creditor": {{"account": "{}"}}, "amount": {{"minor": 1, "currency": "EUR"}}}}}})",
                        key, debtor, creditor);
        const auto reply = client->Post("/indoubt.v1.OperatorService/Submit", {{"Authorization", authorization}}, body, "application/json");
        return reply && reply->body.find("OUTCOME_COMMIT") != std::string::npos;
    };
}

SubmitOnce connect_over_grpc(const std::string& address, const std::string& authorization) {
    const std::shared_ptr stub = v1::OperatorService::NewStub(transport::open_channel(address, transport::Use::calls));
    return [=](const std::string& key, const std::string& debtor, const std::string& creditor) {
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
}

// The one subscriber that `bench commit` also has.
void watch_events(const std::stop_token& stop, const std::string& address, const std::string& authorization) {
    const auto stub = v1::OperatorService::NewStub(transport::open_channel(address, transport::Use::calls));
    grpc::ClientContext context;
    context.AddMetadata("authorization", authorization);
    const std::stop_callback cancel(stop, [&] { context.TryCancel(); });
    v1::WatchRequest request;
    request.set_tail(1);
    request.set_packed(true);
    const auto stream = stub->Watch(&context, request);
    for (v1::WatchReply reply; stream->Read(&reply);) {
    }
}

}  // namespace

TransferLoad run_submit_transfers(SubmitOver transport, int accounts_each, int clients, double warm_up_s, double seconds) {
    using Clock = std::chrono::steady_clock;
    const int port = free_http_port();
    const Daemon daemon({"--bench-accounts", QString::number(accounts_each), "--trace", "sampled", "--listen", "127.0.0.1:0", "--http",
                         QString("127.0.0.1:%1").arg(port)});
    QFile token_file(daemon.token_file());
    if (!daemon.up() || !token_file.open(QIODevice::ReadOnly)) return {.problem = "no daemon: " + daemon.problem().toStdString()};
    const std::string authorization = "Bearer " + token_file.readAll().trimmed().toStdString(), address = daemon.address().toStdString();
    const std::jthread subscriber(watch_events, address, authorization);

    const auto from = Clock::now() + std::chrono::duration<double>(warm_up_s), until = from + std::chrono::duration<double>(seconds);
    std::atomic<unsigned> numbers = 0, failures = 0;
    std::mutex mutex;
    std::vector<std::int64_t> latencies_us;
    std::vector<std::jthread> threads(static_cast<std::size_t>(clients));
    for (std::jthread& thread : threads)
        thread = std::jthread([&] {
            const SubmitOnce pay =
                transport == SubmitOver::http ? connect_over_http(port, authorization) : connect_over_grpc(address, authorization);
            std::mt19937 random(++numbers);
            std::uniform_int_distribution account(1, accounts_each);
            for (auto began = Clock::now(); began < until; began = Clock::now()) {
                if (!pay(std::to_string(++numbers), fmt::format("A-{:06}", account(random)), fmt::format("B-{:06}", account(random))))
                    ++failures;
                const auto ended = Clock::now();
                if (const std::lock_guard lock(mutex); ended >= from && ended < until)
                    latencies_us.push_back((ended - began) / std::chrono::microseconds(1));
            }
        });
    threads.clear();
    if (failures > 0 || latencies_us.empty()) return {.problem = fmt::format("{} payments failed", failures.load())};
    std::ranges::sort(latencies_us);
    const std::size_t count = latencies_us.size();
    return {static_cast<double>(count) / seconds, 0, latencies_us[count / 2], latencies_us[count * 99 / 100], {}};
}

}  // namespace indoubt::tests
