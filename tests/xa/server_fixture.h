// SPDX-License-Identifier: GPL-3.0-or-later
// A private server with a table shop.account, and what tests do to it as an application would. Each kind of server is started when a test
// first needs it, and is shared by the tests of a class.
#pragma once
#include <chrono>
#include <map>
#include <thread>

#include "xa/databases/mariadb_connection.h"
#include "xa/databases/postgres_connection.h"
#include "xa/server_kinds.h"

namespace indoubt::tests {

template <class Value>
Value must(base::Result<Value> result,  // NOLINT(performance-unnecessary-value-param): every value but Ok is moved out
           const std::string& what = {}) {
    if (!result) qFatal("%s: %s", what.c_str(), result.error().message.c_str());
    if constexpr (!std::is_same_v<Value, base::Ok>)
        return std::move(*result);
    else
        return {};
}

// One connection to any kind of server.
class SqlSession {
  public:
    SqlSession(databases::Engine engine, const std::string& uri, int timeout_ms = 30'000) {
        std::string password;
        const databases::Opening opening{.uri = uri, .timeout_ms = timeout_ms};
        if (engine == databases::Engine::postgresql)
            m_postgres.emplace(must(databases::PostgresConnection::open(opening, {}, password), uri));
        else
            m_mariadb.emplace(must(databases::MariadbConnection::open(opening, password), uri));
    }
    base::Result<> attempt(const std::string& statement) {
        if (m_postgres) {
            const auto done = m_postgres->command(statement);
            return done ? base::Result<>(base::Ok{}) : done.error();
        }
        const auto done = m_mariadb->ask(statement);
        return done ? base::Result<>(base::Ok{}) : done.error();
    }
    void run(const std::vector<std::string>& statements) {
        for (const std::string& statement : statements) must(attempt(statement), statement);
    }
    std::string value(const std::string& query) {
        return databases::text(must(m_postgres ? m_postgres->read(query) : m_mariadb->ask(query), query).at(0), 0);
    }
    // `id` is an SQL literal, or an XID.
    void prepare(const std::string& id, const std::string& work) {
        if (m_postgres)
            run({"BEGIN; " + work + "; PREPARE TRANSACTION " + id});
        else
            run({"XA START " + id, work, "XA END " + id, "XA PREPARE " + id});
    }
    void reset() { m_mariadb->reset(); }

  private:
    std::optional<databases::PostgresConnection> m_postgres;
    std::optional<databases::MariadbConnection> m_mariadb;
};

struct ServerFixture {
    databases::Engine engine;
    std::unique_ptr<drill::PrivateServer> process;

    explicit ServerFixture(const ServerKind& kind) : engine(kind.engine), process(must(kind.start(), kind.name)) {
        session().run({"CREATE SCHEMA shop", "CREATE TABLE shop.account (id int PRIMARY KEY, cents bigint)",
                       "INSERT INTO shop.account VALUES (1, 1000), (2, 1000), (3, 1000)"});
    }
    bool postgres() const { return engine == databases::Engine::postgresql; }
    bool mysql() const { return engine == databases::Engine::mysql; }
    SqlSession session() const { return {engine, process->uri()}; }
    std::unique_ptr<databases::Server> open() const { return must(databases::open({.uri = process->uri()})); }
    // The password of every such account is "secret".
    base::Result<std::unique_ptr<databases::Server>> open_as(const std::string& user, const std::string& options = {}) const {
        const std::string place = user + "@127.0.0.1:" + std::to_string(process->port());
        return databases::open({.uri = (postgres() ? "postgresql://" + place + "/postgres" : "mysql://" + place + "/") + options,
                                .password = [](const std::string&) { return "secret"; }});
    }
    static std::string debit(int account) { return "UPDATE shop.account SET cents = cents - 5 WHERE id = " + std::to_string(account); }
    // A branch whose connection is closed.
    void orphan(const std::string& id, const std::string& work = debit(1)) const {
        std::string connection;
        {
            SqlSession application = session();
            if (!postgres()) connection = application.value("SELECT connection_id()");
            application.prepare(id, work);
        }
        if (!postgres()) wait_until_closed(connection);
    }
    void wait_until_closed(const std::string& connection) const {
        for (SqlSession observer = session();
             observer.value("SELECT count(*) FROM information_schema.processlist WHERE id = " + connection) != "0";)
            std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    // A branch that stays attached to the returned connection.
    SqlSession attached(const std::string& id, int account) const {
        SqlSession application = session();
        if (mysql()) application.run({"SET xa_detach_on_prepare = OFF"});
        application.prepare(id, debit(account));
        return application;
    }
    long long cents(int account = 1) const {
        return std::stoll(session().value("SELECT cents FROM shop.account WHERE id = " + std::to_string(account)));
    }
    void crash(std::vector<std::string> options = {}) const { must(process->restart(std::move(options))); }
};

class ServerFixtures {
  public:
    // Otherwise OpenSSL reads all certificate authorities of the system for each TLS connection, which is slow.
    ServerFixtures() { qputenv("SSL_CERT_FILE", "/dev/null"); }
    // Null if the server of the current data row is not installed.
    ServerFixture* current() {
        const ServerKind& kind = server_kind(QTest::currentDataTag());
        return kind.installed() ? &m_started.try_emplace(kind.name, kind).first->second : nullptr;
    }
    void stop() { m_started.clear(); }

  private:
    std::map<std::string, ServerFixture> m_started;
};

// Adds a data row for each kind of server with one of these engines.
inline void server_rows(std::initializer_list<databases::Engine> engines = {databases::Engine::postgresql, databases::Engine::mariadb,
                                                                            databases::Engine::mysql}) {
    QTest::addColumn<bool>("unused");
    for (const ServerKind& kind : server_kinds())
        if (std::find(engines.begin(), engines.end(), kind.engine) != engines.end()) QTest::newRow(kind.name.c_str()) << true;
}

}  // namespace indoubt::tests

// Declares `name` as the fixture of the current data row, or skips that row.
#define FETCH_SERVER(name, fixtures)                                                                          \
    if (!(fixtures).current()) QSKIP(indoubt::tests::server_kind(QTest::currentDataTag()).missing().c_str()); \
    const auto& name = *(fixtures).current()  // NOLINT(bugprone-macro-parentheses): it is a declaration
