// SPDX-License-Identifier: GPL-3.0-or-later
#include "bench/postgres_transfers.h"

#include <fmt/format.h>
#include <libpq-fe.h>
#include <sys/epoll.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <random>

#include "bench/decision_log.h"

namespace indoubt::tests {

namespace {

using Clock = std::chrono::steady_clock;
constexpr std::int64_t opening = 1'000'000;

struct Finish {
    void operator()(PGconn* connection) const { PQfinish(connection); }
    void operator()(PGresult* result) const { PQclear(result); }
};
using Connection = std::unique_ptr<PGconn, Finish>;
using Answer = std::unique_ptr<PGresult, Finish>;

bool good(const PGresult* result) { return PQresultStatus(result) == PGRES_COMMAND_OK || PQresultStatus(result) == PGRES_TUPLES_OK; }

std::string run(PGconn* connection, const std::string& sql) {
    const Answer answer(PQexec(connection, sql.c_str()));
    return good(answer.get()) ? "" : PQerrorMessage(connection);
}

struct Client {
    std::vector<Connection> servers;
    std::uint64_t number = 0;  // of its transfer
    int awaited = 0;
    bool decided = false;
    Clock::time_point began, decided_at;
};

std::int64_t percentile(std::vector<std::int64_t>& values, double which) {
    if (values.empty()) return 0;
    const auto at = values.begin() + static_cast<std::ptrdiff_t>(which * static_cast<double>(values.size() - 1));
    std::nth_element(values.begin(), at, values.end());
    return *at;
}

class Load {
  public:
    Load(const std::vector<std::string>& servers, const std::string& decisions, int accounts, int clients)
        : m_decisions(decisions), m_account(1, accounts), m_run(std::to_string(std::chrono::system_clock::now().time_since_epoch().count())), m_epoll(epoll_create1(0)) {
        watch(m_decisions.readable(), all_bits);
        m_clients.resize(static_cast<std::size_t>(clients));
        for (std::size_t i = 0; i < m_clients.size(); ++i)
            for (const auto& server : servers) connect(i, server);
    }
    ~Load() { close(m_epoll); }

    TransferLoad run(double warm_up_s, double seconds) {
        const auto start = Clock::now() + std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(warm_up_s));
        const auto end = start + std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(seconds));
        for (std::size_t i = 0; i < m_clients.size() && m_result.problem.empty(); ++i) begin(i);
        m_busy = m_clients.size();
        while (m_busy > 0 && m_result.problem.empty()) {
            epoll_event ready[256];
            const int count = epoll_wait(m_epoll, ready, 256, 1000);
            const auto now = Clock::now();
            m_measuring = now >= start && now < end;
            m_stopping = now >= end;
            for (int i = 0; i < count; ++i) {
                if (ready[i].data.u64 == all_bits) {
                    for (const std::size_t client : m_decisions.on_disk()) commit(client);
                } else if (answered(ready[i].data.u64)) {
                    step(ready[i].data.u64 / servers_max);
                }
            }
            if (count == 0 && now > end + std::chrono::seconds(30)) m_result.problem = "transfers do not end";
        }
        m_result.per_second = static_cast<double>(m_applied_us.size()) / seconds;
        m_result.decided_p50_us = percentile(m_decided_us, 0.5);
        m_result.applied_p50_us = percentile(m_applied_us, 0.5);
        m_result.applied_p99_us = percentile(m_applied_us, 0.99);
        return m_result;
    }

  private:
    static constexpr std::uint64_t all_bits = ~0ull, servers_max = 16;

    void watch(int descriptor, std::uint64_t what) {
        epoll_event event{};
        event.events = EPOLLIN;
        event.data.u64 = what;
        epoll_ctl(m_epoll, EPOLL_CTL_ADD, descriptor, &event);
    }
    void connect(std::size_t client, const std::string& server) {
        auto& servers = m_clients[client].servers;
        Connection connection(PQconnectdb(server.c_str()));
        if (PQstatus(connection.get()) != CONNECTION_OK) m_result.problem = PQerrorMessage(connection.get());
        for (const char* sql : {"PREPARE move(bigint, int) AS UPDATE account SET balance = balance + $1 WHERE id = $2",
                                "PREPARE note(text, int, bigint) AS INSERT INTO journal(xid, account, amount) VALUES ($1, $2, $3)"})
            if (m_result.problem.empty()) m_result.problem = tests::run(connection.get(), sql);
        PQsetnonblocking(connection.get(), 1);
        watch(PQsocket(connection.get()), client * servers_max + servers.size());
        servers.push_back(std::move(connection));
    }
    std::string xid(std::size_t client) const { return fmt::format("{}-{}-{}", m_run, client, m_clients[client].number); }

    template <typename Text>
    void ask_all(std::size_t client, Text text) {
        auto& servers = m_clients[client].servers;
        m_clients[client].awaited = static_cast<int>(servers.size());
        for (std::size_t i = 0; i < servers.size(); ++i)
            if (PQsendQuery(servers[i].get(), text(i).c_str()) == 0 || PQflush(servers[i].get()) < 0) m_result.problem = PQerrorMessage(servers[i].get());
    }
    // 100 from the first; the last takes 1 as a fee, those between share the rest.
    void begin(std::size_t client) {
        auto& self = m_clients[client];
        ++self.number;
        self.decided = false;
        self.began = Clock::now();
        ask_all(client, [&](std::size_t server) {
            const int amount = server == 0 ? -100 : self.servers.size() == 2 ? 100 : server + 1 == self.servers.size() ? 100 - 99 : 99;
            const int account = m_account(m_random);
            return fmt::format("BEGIN; EXECUTE move({1}, {2}); EXECUTE note('{0}', {2}, {1}); PREPARE TRANSACTION '{0}'", xid(client), amount, account);
        });
    }
    void commit(std::size_t client) {
        m_clients[client].decided = true;
        m_clients[client].decided_at = Clock::now();
        ask_all(client, [&](std::size_t) { return "COMMIT PREPARED '" + xid(client) + "'"; });
    }
    // The whole answer of one server is here.
    bool answered(std::uint64_t which) {
        PGconn* connection = m_clients[which / servers_max].servers[which % servers_max].get();
        if (PQconsumeInput(connection) == 0) m_result.problem = PQerrorMessage(connection);
        while (PQisBusy(connection) == 0) {
            const Answer answer(PQgetResult(connection));
            if (!answer) return true;
            if (!good(answer.get())) m_result.problem = PQresultErrorMessage(answer.get());
        }
        return false;
    }
    void step(std::size_t client) {
        auto& self = m_clients[client];
        if (--self.awaited > 0) return;
        if (!self.decided) return m_decisions.force(client);
        if (m_measuring) {
            const auto us = [&](Clock::time_point at) { return std::chrono::duration_cast<std::chrono::microseconds>(at - self.began).count(); };
            m_decided_us.push_back(us(self.decided_at));
            m_applied_us.push_back(us(Clock::now()));
        }
        if (m_stopping) --m_busy;
        else begin(client);
    }

    DecisionLog m_decisions;
    std::mt19937 m_random{1};
    std::uniform_int_distribution<int> m_account;
    const std::string m_run;  // so that transactions of two runs are never called the same
    int m_epoll;
    std::vector<Client> m_clients;
    std::size_t m_busy = 0;
    bool m_measuring = false, m_stopping = false;
    std::vector<std::int64_t> m_decided_us, m_applied_us;
    TransferLoad m_result;
};

// Nothing left prepared, no money made or lost.
std::string check(const std::vector<std::string>& servers, int accounts) {
    std::int64_t sum = 0, prepared = 0;
    for (const auto& server : servers) {
        const Connection connection(PQconnectdb(server.c_str()));
        const Answer answer(PQexec(connection.get(), "SELECT (SELECT sum(balance) FROM account), (SELECT count(*) FROM pg_prepared_xacts)"));
        if (!good(answer.get())) return PQerrorMessage(connection.get());
        sum += std::atoll(PQgetvalue(answer.get(), 0, 0));
        prepared += std::atoll(PQgetvalue(answer.get(), 0, 1));
    }
    if (prepared != 0) return fmt::format("{} transactions are left prepared", prepared);
    const std::int64_t expected = opening * accounts * static_cast<std::int64_t>(servers.size());
    return sum == expected ? "" : fmt::format("the accounts hold {} instead of {}", sum, expected);
}

}  // namespace

std::string open_postgres_accounts(const std::vector<std::string>& servers, int accounts) {
    for (const auto& server : servers) {
        const Connection connection(PQconnectdb(server.c_str()));
        if (PQstatus(connection.get()) != CONNECTION_OK) return PQerrorMessage(connection.get());
        for (const auto& sql : {std::string("CREATE TABLE account(id int PRIMARY KEY, balance bigint NOT NULL) WITH (fillfactor = 80)"),
                                fmt::format("INSERT INTO account SELECT id, {} FROM generate_series(1, {}) id", opening, accounts),
                                std::string("CREATE TABLE journal(id bigserial PRIMARY KEY, xid text NOT NULL, account int NOT NULL, amount bigint NOT NULL)"),
                                std::string("VACUUM ANALYZE account"), std::string("CHECKPOINT")})
            if (const std::string problem = run(connection.get(), sql); !problem.empty()) return problem;
    }
    return "";
}

TransferLoad run_postgres_transfers(const std::vector<std::string>& servers, const std::string& decisions, int accounts, int clients, double warm_up_s, double seconds) {
    TransferLoad result = Load(servers, decisions, accounts, clients).run(warm_up_s, seconds);
    if (result.problem.empty()) result.problem = check(servers, accounts);
    return result;
}

}  // namespace indoubt::tests
