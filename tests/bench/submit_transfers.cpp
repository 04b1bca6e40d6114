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
    bool declined = false;  // The debtor cannot afford it.
};

// Each client has one transfer in flight.
class SubmitClients {
  public:
    using Answered = std::function<void(std::size_t client, bool as_expected)>;
    virtual ~SubmitClients() = default;
    virtual void send(std::size_t client, const PlainTransfer& transfer) = 0;
    virtual void ask(std::size_t /*client*/, const std::string& /*key*/, bool /*status_only*/) {}
    virtual void await_answers(const Answered& answered) = 0;
};

class HttpClients final : public SubmitClients {
  public:
    HttpClients(std::size_t count, int port, std::string authorization)
        : m_authorization(std::move(authorization)), m_received(count), m_expected(count) {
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
                        R"("creditor": {{"account": "{}"}}, "amount": {{"minor": {}, "currency": "EUR"}}}}}})",
                        transfer.key, transfer.debtor, transfer.creditor, transfer.declined ? 99'000'000'000 : 1);
        post(client, "Submit", body, transfer.declined ? "PAYMENT_STATUS_FAILED" : "OUTCOME_COMMIT");
    }
    void ask(std::size_t client, const std::string& key, bool status_only) override {
        post(client, "GetPayment", fmt::format(R"({{"idempotencyKey": "{}", "statusOnly": {}}})", key, status_only), "PAYMENT_STATUS_PAID");
    }
    void post(std::size_t client, std::string_view method, const std::string& body, std::string_view expected) {
        m_expected[client] = expected;
        const std::string request = fmt::format(
            "POST /indoubt.v1.OperatorService/{} HTTP/1.1\r\nHost: localhost\r\nAuthorization: {}\r\n"
            "Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{}",
            method, m_authorization, body.size(), body);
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
                answered(client, std::exchange(m_received[client], {}).contains(m_expected[client]));
        }
    }

  private:
    const std::string m_authorization;
    std::vector<pollfd> m_sockets;
    std::vector<std::string> m_received;
    std::vector<std::string_view> m_expected;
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

// A daemon with its clients.
class SubmitSite {
  public:
    SubmitSite(SubmitOver transport, int accounts_each, int clients)
        : m_daemon({"--bench-accounts", QString::number(accounts_each), "--trace", "sampled", "--listen", "127.0.0.1:0", "--http",
                    QString("127.0.0.1:%1").arg(m_port)}),
          m_clients(static_cast<std::size_t>(clients)),
          m_account(1, accounts_each) {
        QFile token_file(m_daemon.token_file());
        if (!m_daemon.up() || !token_file.open(QIODevice::ReadOnly)) return;
        m_authorization = "Bearer " + token_file.readAll().trimmed().toStdString();
        m_address = m_daemon.address().toStdString();
        m_subscriber = std::jthread(watch_events, m_address, m_authorization);
        if (transport == SubmitOver::http)
            m_callers = std::make_unique<HttpClients>(m_clients.size(), m_port, m_authorization);
        else
            m_callers = std::make_unique<GrpcClients>(m_clients.size(), m_address, m_authorization);
    }
    std::uint64_t sent() const { return m_sent; }

    SubmitLoad run(ShopHabit habit, double warm_up_s, double seconds) {
        if (!m_callers) return {{.problem = "no daemon: " + m_daemon.problem().toStdString()}};
        const auto from = Clock::now() + std::chrono::duration<double>(warm_up_s), until = from + std::chrono::duration<double>(seconds);
        const bool asks = habit == ShopHabit::asks_for_status || habit == ShopHabit::asks_for_story;
        SubmitLoad load;
        std::jthread meter;
        std::vector<std::int64_t> latencies_us;
        std::uint64_t answers = m_sent, failures = 0;
        const SubmitClients::Answered answered = [&](std::size_t client, bool as_expected) {
            failures += as_expected ? 0 : 1;
            if (asks && as_expected && !std::exchange(m_clients[client].has_asked, true))
                return m_callers->ask(client, m_clients[client].key, habit == ShopHabit::asks_for_status);
            const auto now = Clock::now();
            ++answers;
            if (now >= from && !meter.joinable()) {
                load.processor_us = -processor_us(m_daemon);
                meter = std::jthread(watch_history_lag, m_address, m_authorization, &load.history_lag_s);
            }
            if (now >= from && now < until) latencies_us.push_back((now - m_clients[client].began) / std::chrono::microseconds(1));
            if (now < until && failures == 0) send(client, habit);
        };
        for (std::size_t client = 0; client < m_clients.size(); ++client) send(client, habit);
        while (answers < m_sent) m_callers->await_answers(answered);
        load.processor_us += processor_us(m_daemon);
        meter = {};

        if (failures > 0 || latencies_us.empty()) return {{.problem = fmt::format("{} calls had an unexpected answer", failures)}};
        std::ranges::sort(latencies_us);
        const std::size_t count = latencies_us.size();
        load.transfers = {static_cast<double>(count) / seconds, 0, latencies_us[count / 2], latencies_us[count * 99 / 100], {}};
        load.processor_us /= static_cast<double>(count);
        return load;
    }

  private:
    using Clock = std::chrono::steady_clock;
    struct Client {
        std::string key;
        Clock::time_point began;
        bool has_asked = false;
    };

    void send(std::size_t client, ShopHabit habit) {
        constexpr std::uint64_t payments_per_decline = 20;
        m_clients[client] = {std::to_string(++m_sent), Clock::now()};
        m_callers->send(client,
                        {m_clients[client].key, fmt::format("A-{:06}", m_account(m_random)), fmt::format("B-{:06}", m_account(m_random)),
                         habit == ShopHabit::has_declines && m_sent % payments_per_decline == 0});
    }

    const int m_port = free_http_port();
    const Daemon m_daemon;
    std::string m_authorization, m_address;
    std::jthread m_subscriber;
    std::vector<Client> m_clients;
    std::unique_ptr<SubmitClients> m_callers;
    std::mt19937 m_random{1};
    std::uniform_int_distribution<int> m_account;
    std::uint64_t m_sent = 0;
};

}  // namespace

SubmitLoad run_submit_transfers(SubmitOver transport, int accounts_each, int clients, double warm_up_s, double seconds) {
    return SubmitSite(transport, accounts_each, clients).run(ShopHabit::pays, warm_up_s, seconds);
}

std::vector<SubmitLoad> run_shop(const std::vector<ShopHabit>& turns, int accounts_each, int clients, std::uint64_t earlier,
                                 double seconds) {
    SubmitSite site(SubmitOver::http, accounts_each, clients);
    while (site.sent() < earlier)
        if (const SubmitLoad load = site.run(ShopHabit::pays, 0, 1); !load.transfers.problem.empty()) return {load};
    std::vector<SubmitLoad> loads;
    loads.reserve(turns.size());
    for (const ShopHabit habit : turns) loads.push_back(site.run(habit, 1, seconds));
    return loads;
}

}  // namespace indoubt::tests
