// SPDX-License-Identifier: GPL-3.0-or-later
#include "bench/submit_transfers.h"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <unistd.h>

#include <atomic>
#include <ctime>
#include <random>
#include <thread>

#include "cli/process.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/transport/channel.h"

namespace indoubt::tests {
namespace {

sockaddr_in loopback_port(int port) { return {AF_INET, htons(static_cast<std::uint16_t>(port)), {htonl(INADDR_LOOPBACK)}, {}}; }

int free_http_port() {
    const int probe = ::socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in address = loopback_port(0);
    socklen_t size = sizeof address;
    if (::bind(probe, reinterpret_cast<sockaddr*>(&address), size) == 0) ::getsockname(probe, reinterpret_cast<sockaddr*>(&address), &size);
    ::close(probe);
    return ntohs(address.sin_port);
}

struct PlainTransfer {
    std::string key, debtor, creditor;
};

// Each client has one transfer in flight.
class SubmitClients {
  public:
    using Answered = std::function<void(std::size_t client, bool paid)>;
    virtual ~SubmitClients() = default;
    virtual void send(std::size_t client, const PlainTransfer& transfer) = 0;
    virtual void await_answers(const Answered& answered) = 0;
};

class HttpClients final : public SubmitClients {
  public:
    HttpClients(std::size_t count, int port, std::string authorization) : m_authorization(std::move(authorization)), m_received(count) {
        const sockaddr_in address = loopback_port(port);
        const int enabled = 1;
        while (m_sockets.size() < count) {
            const int socket = m_sockets.emplace_back(pollfd{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), POLLIN, 0}).fd;
            ::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &enabled, sizeof enabled);
            if (::connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
                QTest::qFail("connect", __FILE__, __LINE__);
        }
    }
    ~HttpClients() override {
        for (const pollfd& socket : m_sockets) ::close(socket.fd);
    }
    void send(std::size_t client, const PlainTransfer& transfer) override {
        const std::string body =
            fmt::format(R"({{"wait": "WAIT_APPLIED", "payment": {{"idempotencyKey": "{}", "debtor": {{"account": "{}"}},)"
                        R"("creditor": {{"account": "{}"}}, "amount": {{"minor": 1, "currency": "EUR"}}}}}})",
                        transfer.key, transfer.debtor, transfer.creditor);
        const std::string request = fmt::format(
            "POST /indoubt.v1.OperatorService/Submit HTTP/1.1\r\nHost: localhost\r\nAuthorization: {}\r\n"
            "Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{}",
            m_authorization, body.size(), body);
        ::send(m_sockets[client].fd, request.data(), request.size(), MSG_NOSIGNAL);
    }
    // Every reply is one line of JSON.
    void await_answers(const Answered& answered) override {
        ::poll(m_sockets.data(), m_sockets.size(), -1);
        for (std::size_t client = 0; client < m_sockets.size(); ++client) {
            if (m_sockets[client].revents == 0) continue;
            const ssize_t size = ::recv(m_sockets[client].fd, m_buffer.data(), m_buffer.size(), 0);
            if (size <= 0) return answered(client, false);
            if (m_received[client].append(m_buffer.data(), static_cast<std::size_t>(size)).ends_with("}\n"))
                answered(client, std::exchange(m_received[client], {}).find("OUTCOME_COMMIT") != std::string::npos);
        }
    }

  private:
    const std::string m_authorization;
    std::vector<pollfd> m_sockets;
    std::vector<std::string> m_received;
    std::array<char, 4096> m_buffer{};
};

std::unique_ptr<v1::OperatorService::Stub> connect_over_grpc(const std::string& address) {
    return v1::OperatorService::NewStub(transport::open_channel(address, transport::Use::calls));
}

class GrpcClients final : public SubmitClients {
  public:
    GrpcClients(std::size_t count, const std::string& address, std::string authorization)
        : m_authorization(std::move(authorization)), m_clients(count) {
        for (Caller& client : m_clients) client.stub = connect_over_grpc(address);
    }
    void send(std::size_t client, const PlainTransfer& transfer) override {
        v1::SubmitRequest request;
        request.set_wait(v1::WAIT_APPLIED);
        v1::Payment& payment = *request.mutable_payment();
        payment.set_idempotency_key(transfer.key);
        payment.mutable_amount()->set_minor(1);
        payment.mutable_amount()->set_currency("EUR");
        payment.mutable_debtor()->set_account(transfer.debtor);
        payment.mutable_creditor()->set_account(transfer.creditor);
        Caller& caller = m_clients[client];
        caller.context.emplace().AddMetadata("authorization", m_authorization);
        caller.stub->AsyncSubmit(&*caller.context, request, &m_queue)->Finish(&caller.reply, &caller.status, &caller);
    }
    void await_answers(const Answered& answered) override {
        void* tag = nullptr;
        bool delivered = false;
        m_queue.Next(&tag, &delivered);
        const Caller* caller = static_cast<Caller*>(tag);
        answered(static_cast<std::size_t>(caller - m_clients.data()), caller->status.ok() && caller->reply.outcome() == v1::OUTCOME_COMMIT);
    }

  private:
    struct Caller {
        std::unique_ptr<v1::OperatorService::Stub> stub;
        std::optional<grpc::ClientContext> context;
        v1::SubmitReply reply;
        grpc::Status status;
    };
    const std::string m_authorization;
    grpc::CompletionQueue m_queue;
    std::vector<Caller> m_clients;
};

// The one subscriber that `bench commit` also has.
void watch_events(const std::stop_token& stop, const std::string& address, const std::string& authorization) {
    const auto stub = connect_over_grpc(address);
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

void watch_history_lag(const std::stop_token& stop, const std::string& address, const std::string& authorization, double* longest_s) {
    const auto stub = connect_over_grpc(address);
    for (; !stop.stop_requested(); std::this_thread::sleep_for(std::chrono::milliseconds(500))) {
        grpc::ClientContext context;
        context.AddMetadata("authorization", authorization);
        if (v1::ClusterInfo info; stub->GetInfo(&context, {}, &info).ok())
            *longest_s = std::max(*longest_s, static_cast<double>(info.history_lag_ns()) / 1e9);
    }
}

double processor_us(const Daemon& daemon) {
    clockid_t clock{};
    timespec used{};
    if (::clock_getcpuclockid(static_cast<pid_t>(daemon.process_id()), &clock) == 0) ::clock_gettime(clock, &used);
    return static_cast<double>(used.tv_sec) * 1e6 + static_cast<double>(used.tv_nsec) / 1e3;
}

}  // namespace

SubmitLoad run_submit_transfers(SubmitOver transport, int accounts_each, int clients, double warm_up_s, double seconds) {
    using Clock = std::chrono::steady_clock;
    const int port = free_http_port();
    const Daemon daemon({"--bench-accounts", QString::number(accounts_each), "--trace", "sampled", "--listen", "127.0.0.1:0", "--http",
                         QString("127.0.0.1:%1").arg(port)});
    QFile token_file(daemon.token_file());
    if (!daemon.up() || !token_file.open(QIODevice::ReadOnly)) return {{.problem = "no daemon: " + daemon.problem().toStdString()}};
    const std::string authorization = "Bearer " + token_file.readAll().trimmed().toStdString(), address = daemon.address().toStdString();
    const std::jthread subscriber(watch_events, address, authorization);

    std::vector<Clock::time_point> began(static_cast<std::size_t>(clients));
    std::unique_ptr<SubmitClients> callers;
    if (transport == SubmitOver::http)
        callers = std::make_unique<HttpClients>(began.size(), port, authorization);
    else
        callers = std::make_unique<GrpcClients>(began.size(), address, authorization);
    std::mt19937 random(1);
    std::uniform_int_distribution account(1, accounts_each);
    std::uint64_t sent = 0, answers = 0, failures = 0;
    const auto send = [&](std::size_t client) {
        began[client] = Clock::now();
        callers->send(client, {std::to_string(++sent), fmt::format("A-{:06}", account(random)), fmt::format("B-{:06}", account(random))});
    };

    const auto from = Clock::now() + std::chrono::duration<double>(warm_up_s), until = from + std::chrono::duration<double>(seconds);
    SubmitLoad load;
    std::jthread meter;
    std::vector<std::int64_t> latencies_us;
    const SubmitClients::Answered answered = [&](std::size_t client, bool paid) {
        const auto now = Clock::now();
        ++answers;
        failures += paid ? 0 : 1;
        if (now >= from && !meter.joinable()) {
            load.processor_us = -processor_us(daemon);
            meter = std::jthread(watch_history_lag, address, authorization, &load.history_lag_s);
        }
        if (now >= from && now < until) latencies_us.push_back((now - began[client]) / std::chrono::microseconds(1));
        if (now < until && failures == 0) send(client);
    };
    for (std::size_t client = 0; client < began.size(); ++client) send(client);
    while (answers < sent) callers->await_answers(answered);
    load.processor_us += processor_us(daemon);
    meter = {};

    if (failures > 0 || latencies_us.empty()) return {{.problem = fmt::format("{} payments failed", failures)}};
    std::ranges::sort(latencies_us);
    const std::size_t count = latencies_us.size();
    load.transfers = {static_cast<double>(count) / seconds, 0, latencies_us[count / 2], latencies_us[count * 99 / 100], {}};
    load.processor_us /= static_cast<double>(count);
    return load;
}

}  // namespace indoubt::tests
