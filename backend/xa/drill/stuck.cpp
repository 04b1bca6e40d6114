// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/drill/stuck.h"

#include <unistd.h>

#include <chrono>
#include <fstream>
#include <functional>

#include "xa/databases/mariadb_connection.h"
#include "xa/databases/postgres_connection.h"
#include "xa/drill/manager_logs.h"

namespace indoubt::drill {

namespace {

using databases::Engine;
using databases::XaId;
namespace files = std::filesystem;

// Runs a step at one server on its own connection, like an application that exits between the two phases.
Result<> at_postgres(const PrivateServer& server, const std::string& commands) {
    std::string password;
    auto connection = databases::PostgresConnection::open({.uri = server.uri()}, {}, password);
    if (!connection) return connection.error();
    if (const auto done = connection->command(commands); !done) return done.error();
    return base::Ok{};
}

Result<> at_mariadb(const PrivateServer& server, const std::vector<std::string>& commands) {
    std::string password;
    auto connection = databases::MariadbConnection::open({.uri = server.uri()}, password);
    if (!connection) return connection.error();
    for (const std::string& command : commands)
        if (const auto done = connection->ask(command); !done) return done.error();
    return base::Ok{};
}

std::string padded(std::uint64_t number, std::size_t digits) {
    std::string text = std::to_string(number);
    return std::string(digits - std::min(digits, text.size()), '0') + text;
}

std::string big_endian(std::uint64_t number, int bytes) {
    std::string text;
    for (int at = bytes - 1; at >= 0; --at) text += static_cast<char>(number >> (8 * at));
    return text;
}

std::uint64_t seconds_now() {
    return static_cast<std::uint64_t>(
        std::chrono::duration_cast<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch()).count());
}

// Ids as the managers write them, for their n-th transaction.
XaId atomikos(std::uint64_t n, int branch) {
    const std::string manager = "shop-1";
    return {1096044365, manager + padded(seconds_now() * 1000 - 400'000, 13) + padded(n, 5), manager + std::to_string(branch)};
}
XaId bitronix(std::uint64_t n, std::uint64_t branch) {
    const std::string manager = "tickets-2";
    return {1114926712, manager + big_endian(2'667'000 + n, 8) + big_endian(n, 4),
            manager + big_endian(2'667'000 + n, 8) + big_endian(n + branch, 4)};
}

}  // namespace

Result<std::unique_ptr<Stuck>> Stuck::start() {
    databases::DrillDirectory::remove_left_over();
    std::unique_ptr<Stuck> stuck(new Stuck);
    for (const Engine engine : {Engine::postgresql, Engine::mariadb}) {
        auto started = PrivateServer::start(engine);
        if (!started) return started.error();
        (engine == Engine::postgresql ? stuck->m_postgres : stuck->m_mariadb) = std::move(*started);
    }
    if (const auto filled = stuck->fill(); !filled) return filled.error();
    if (const auto left = stuck->leave_behind(); !left) return left.error();
    return stuck;
}

Result<> Stuck::list() {
    auto attached = databases::Attached::read(databases::Attached::file());
    if (!attached) return attached.error();
    for (const auto& server : {postgres(), mariadb()}) {
        static_cast<void>(attached->remove(server.name));
        if (const auto added = attached->add(server); !added) return added;
    }
    attached->add_decisions(m_logs);
    const auto written = attached->write();
    m_listed = m_listed || written.ok();
    return written;
}

Stuck::~Stuck() {
    if (auto attached = databases::Attached::read(databases::Attached::file()); m_listed && attached) {
        for (const auto& server : {postgres(), mariadb()}) static_cast<void>(attached->remove(server.name));
        static_cast<void>(attached->remove_decisions(m_logs));
        static_cast<void>(attached->write());
    }
}

databases::AttachedServer Stuck::postgres() const { return {"drill-pg", m_postgres->uri(), "drill"}; }
databases::AttachedServer Stuck::mariadb() const { return {"drill-my", m_mariadb->uri(), "drill"}; }

// A shop's orders at one server, the money at the other.
Result<> Stuck::fill() {
    if (const auto done = at_postgres(*m_postgres,
                                      "CREATE TABLE orders (id int PRIMARY KEY, customer text, paid boolean);"
                                      "INSERT INTO orders SELECT n, 'Customer ' || n, false FROM generate_series(1, 50) n");
        !done)
        return done;
    return at_mariadb(*m_mariadb,
                      {"CREATE DATABASE bank", "CREATE TABLE bank.account (id int PRIMARY KEY, cents bigint NOT NULL) ENGINE = InnoDB",
                       "INSERT INTO bank.account SELECT seq, 100000 FROM bank.seq_1_to_50"});
}

Result<> Stuck::leave_behind() {
    auto made = databases::DrillDirectory::make();
    if (!made) return made.error();
    m_own.emplace(std::move(*made));
    m_logs = m_own->path() / "logs";
    int row = 0;
    const auto here = [&](const std::string& gid) {
        std::string quoted;
        for (const char letter : gid) quoted += letter == '\'' ? "''" : std::string(1, letter);
        return at_postgres(*m_postgres, "BEGIN; UPDATE orders SET paid = true WHERE id = " + std::to_string(row) +
                                            "; PREPARE TRANSACTION '" + quoted + "'");
    };
    const auto there = [&](const XaId& id) {
        const std::string sql = databases::sql_of(id);
        return at_mariadb(*m_mariadb, {"XA START " + sql, "UPDATE bank.account SET cents = cents - 2500 WHERE id = " + std::to_string(row),
                                       "XA END " + sql, "XA PREPARE " + sql});
    };
    const auto both = [&](const std::function<XaId(int)>& id) {
        ++row;
        const auto done = here(databases::gid_of(id(1)));
        return done ? there(id(2)) : done;
    };
    // Decided: the manager ended before it had notified any branch.
    const XaId decided = atomikos(1, 1);
    if (const auto done = both([&](int branch) { return XaId{decided.format, decided.global, "shop-1" + std::to_string(branch)}; }); !done)
        return done;
    files::create_directories(m_logs / "atomikos");
    const std::int64_t began_ms = databases::maker_of(decided).made_ms;
    std::ofstream(m_logs / "atomikos/tmlog0.log") << atomikos_line(decided.global, "COMMITTING", began_ms + 10'000, "shop-1");
    // Not decided: the manager ended before its decision.
    const NarayanaProcess payroll{"payroll", 0xa4ab, began_ms / 1000 - 3600};
    if (const auto done = both([&](int branch) { return narayana_branch(payroll, 20, 20 + 3 * static_cast<std::uint32_t>(branch)); });
        !done)
        return done;
    const auto kept = [&](int branch) { return narayana_branch(payroll, 9, 9 + 3 * static_cast<std::uint32_t>(branch)); };
    if (const auto done = both(kept); !done) return done;
    const files::path records = m_logs / "narayana/ObjectStore" / narayana_records;
    files::create_directories(records);
    std::ofstream(records / databases::maker_of(kept(1)).record)
        << narayana_record({kept(1), kept(2)}, databases::Resolution::commit, began_ms);
    // The log of this manager is not available.
    if (const auto done = both([](int branch) { return bitronix(3, static_cast<std::uint64_t>(branch)); }); !done) return done;
    // A script that died, and a subscription that will resume by itself.
    ++row;
    if (const auto done = here("_sa_0b7d3f5a1c9e4d62a8f0375c6e1b94d2"); !done) return done;
    ++row;
    return here("pg_gid_24597_1114");
}

}  // namespace indoubt::drill
