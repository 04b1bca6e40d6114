// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/postgres_server.h"

#include <algorithm>
#include <chrono>

#include "base/text.h"
#include "xa/databases/query_values.h"

namespace indoubt::databases {

namespace {

using base::Error;
using base::ErrorCode;

// pg_prepared_xacts has the low 32 bits of a transaction's number. The snapshot's 64-bit `xmax` is within 2^31 of it, on either side.
std::uint64_t whole_number(std::uint64_t xmax, std::uint32_t low) {
    const auto distance = static_cast<std::int32_t>(low - static_cast<std::uint32_t>(xmax));
    return xmax + static_cast<std::uint64_t>(std::int64_t{distance});
}

// A copy of a server has the same system identifier, so the start time is needed as well.
struct ServerIdentity {
    std::string system, started, database, max_prepared;
};

Result<ServerIdentity> identify(PostgresConnection& server) {
    const std::string query =
        "SELECT extract(epoch FROM pg_postmaster_start_time()), current_database(), current_setting('max_prepared_transactions')";
    auto rows = server.read(query + ", (SELECT system_identifier FROM pg_control_system())");
    if (!rows && rows.error().code != ErrorCode::unavailable) rows = server.read(query);  // an administrator can revoke that function
    if (!rows) return rows.error();
    if (rows->empty()) return base::unavailable(msg("the server did not identify itself"));
    const Row& row = rows->front();
    return ServerIdentity{text(row, 3), text(row, 0), text(row, 1), text(row, 2)};
}

// As psql takes it, whatever bytes it holds.
std::string as_literal(const std::string& text) {
    std::string literal;
    bool escaped = false;
    for (const unsigned char letter : text) {
        if (letter == '\'')
            literal += "''";
        else if (letter == '\\')
            literal += "\\\\", escaped = true;
        else if (letter < ' ' || letter == 0x7f) {
            literal += "\\x";
            literal += "0123456789abcdef"[letter / 16];
            literal += "0123456789abcdef"[letter % 16];
            escaped = true;
        } else
            literal += static_cast<char>(letter);
    }
    return (escaped ? "E'" : "'") + literal + "'";
}

constexpr const char* list_query =
    "SELECT pg_is_in_recovery(), (extract(epoch FROM clock_timestamp()) * 1000)::bigint, txid_snapshot_xmax(txid_current_snapshot()),"
    " p.gid, p.database, p.owner, (extract(epoch FROM p.prepared) * 1000)::bigint, p.transaction, age(p.transaction),"
    " extract(epoch FROM pg_postmaster_start_time())"
    " FROM (SELECT 1) one LEFT JOIN pg_prepared_xacts p ON true ORDER BY p.prepared, p.gid";

constexpr const char* sessions_listed = "5";  // the largest groups

// What lets the user who is connected settle branches of `owner`, a literal; no row: nothing is missing.
std::string missing_grant(const std::string& owner) {
    return "SELECT 'GRANT ' || quote_ident(" + owner +
           ") || ' TO ' || quote_ident(current_user) FROM pg_roles me WHERE me.rolname = current_user AND NOT me.rolsuper AND NOT"
           " pg_has_role(" +
           owner + ", 'MEMBER')";
}

std::string low_bits(const Branch& branch) { return std::to_string(static_cast<std::uint32_t>(branch.transaction)); }

// The branch's locks. Until the server restarts they stand under the virtual id of the session that prepared it, so the manual's join by
// '-1/' finds them only then; its lock on its own number leads to them always.
std::string locks_of(const Branch& branch) {
    return "(SELECT l.* FROM pg_locks x JOIN pg_locks l ON l.virtualtransaction = x.virtualtransaction AND l.pid IS NULL"
           " WHERE x.locktype = 'transactionid' AND x.mode = 'ExclusiveLock' AND x.granted AND x.pid IS NULL AND x.transactionid = '" +
           low_bits(branch) + "'::xid)";
}

}  // namespace

Result<std::unique_ptr<Server>> PostgresServer::open(const Opening& opening) {
    std::unique_ptr<PostgresServer> server(new PostgresServer(opening));
    if (const auto connected = server->connection({}); !connected) return connected.error();
    return std::unique_ptr<Server>(std::move(server));
}

Result<PostgresConnection*> PostgresServer::connection(const std::string& database) {
    std::optional<Open>& place = database.empty() ? m_watched : m_looked_at;
    const bool is_new = !place || place->database != database;
    if (is_new) {
        place.reset();
        // Behind a pool, the URI may have an alias for this database, and the real name may lead elsewhere.
        auto opened = PostgresConnection::open(m_opening, database == m_database ? std::string() : database, m_password);
        if (!opened) return opened.error();
        place.emplace(Open{database, std::move(*opened)});
    }
    if (database.empty() && !is_new) return &place->connection;
    const auto checked = database.empty() ? read_about(place->connection) : verify(place->connection, database);
    if (checked) return &place->connection;
    place.reset();
    return checked.error();
}

Result<> PostgresServer::verify(PostgresConnection& server, const std::string& database) {
    const auto reached = identify(server);
    if (!reached) return reached.error();
    const bool same_system = reached->system.empty() || m_about.identity.empty() || reached->system == m_about.identity;
    if (same_system && reached->started != m_started) {  // the server was restarted, or this is a copy of it
        m_watched.reset();
        if (const auto watched = connection({}); !watched) return watched.error();
    }
    if (same_system && reached->started == m_started && reached->database == database) return base::Ok{};
    return base::failed_precondition(
        msg("the connection for database %1 leads to another server or database than the one that lists the branch. Attach the server "
            "directly, not through a connection pool",
            database));
}

Result<> PostgresServer::read_about(PostgresConnection& server) {
    const auto identity = identify(server);
    if (!identity) return identity.error();
    m_started = identity->started;
    m_database = identity->database;
    m_about = {Engine::postgresql, server.version_text(), identity->system, {}, identity->system + ' ' + identity->started};
    if (identity->max_prepared == "0")
        m_about.warnings.emplace_back(
            msg("prepared transactions are disabled on this server (max_prepared_transactions = 0), so none can be stuck"));
    constexpr int fifteen = 150000, repaired = 150020;
    if (server.version() >= fifteen && server.version() < repaired)
        m_about.warnings.emplace_back(
            msg("after a crash, PostgreSQL %1 can leave a partly rolled back branch prepared, so that it could still be committed; upgrade "
                "to 15.20",
                m_about.version));
    return base::Ok{};
}

Result<Look> PostgresServer::look() {
    const auto ask = [this]() -> Result<Rows> {
        const auto server = connection({});
        if (!server) return server.error();
        auto rows = (*server)->read(list_query);
        // A pool can move an open connection to another server.
        if (rows && !rows->empty() && text(rows->front(), 9) != m_started)
            rows = base::unavailable(msg("a different server now responds at this address"));
        if (!rows && rows.error().code == ErrorCode::unavailable) m_watched.reset();
        return rows;
    };
    const bool connected = m_watched.has_value();
    auto rows = ask();
    if (!rows && connected && !m_watched) rows = ask();  // the server was restarted since the last look
    if (!rows) return rows.error();
    Look look;
    look.branches.reserve(rows->size());
    for (const Row& row : *rows) {
        look.replica = text(row, 0) == "t";
        look.now_ms = number<std::int64_t>(row, 1);
        if (row.size() < 9 || !row[3]) continue;  // none is prepared
        look.branches.push_back({.listed = text(row, 3),
                                 .maker = maker_of_gid(text(row, 3)),
                                 .database = text(row, 4),
                                 .owner = text(row, 5),
                                 .prepared_ms = number<std::int64_t>(row, 6),
                                 .transaction = whole_number(number<std::uint64_t>(row, 2), number<std::uint32_t>(row, 7)),
                                 .horizon_age = number<std::uint64_t>(row, 8)});
    }
    return look;
}

Result<Held> PostgresServer::held(const Branch& branch) {
    const auto connected = connection(branch.database);
    if (!connected) return connected.error();
    PostgresConnection* const server = *connected;
    const auto failed = [&](const Error& why) {
        if (why.code == ErrorCode::unavailable) m_looked_at.reset();
        return why;
    };
    const std::string locks = locks_of(branch);
    const auto tables =
        server->read("SELECT c.oid::regclass, string_agg(DISTINCT l.mode, ', '), has_table_privilege(c.oid, 'SELECT') FROM " + locks +
                     " l JOIN pg_class c ON c.oid = l.relation"
                     " WHERE l.database IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))"
                     " AND c.relkind IN ('r', 'm') GROUP BY c.oid ORDER BY 1");
    if (!tables) return failed(tables.error());
    Held held;
    // Finding the rows reads the whole table: only where that is 80 MB at most, and while there is time.
    constexpr std::int64_t bytes_max = 80'000'000;
    // Both questions read the table, and would queue up behind whoever waits to have it alone.
    const std::string at_once = "SET LOCAL lock_timeout = 100; SELECT ";
    const auto counts_until = std::chrono::steady_clock::now() + std::chrono::seconds(2);
    for (const Row& row : *tables) {
        Held::Table table{text(row, 0), text(row, 1), {}};
        if (text(row, 2) != "t")
            held.missing.push_back(msg("GRANT SELECT ON %1 would show how many of its rows are locked", table.name));
        else if (std::chrono::steady_clock::now() < counts_until) {
            const auto size = server->read(at_once + "pg_relation_size(" + server->quoted(table.name) + "::regclass)");
            const bool small = size && !size->empty() && number<std::int64_t>(size->front(), 0) <= bytes_max;
            const auto rows =
                small ? server->read(at_once + "count(*) FROM " + table.name + " WHERE xmax = '" + low_bits(branch) + "'::xid") : size;
            if (!rows && rows.error().code == ErrorCode::unavailable) return failed(rows.error());
            if (small && rows && !rows->empty()) table.rows = number<std::uint64_t>(rows->front(), 0);
        }
        held.tables.push_back(std::move(table));
    }
    // pg_blocking_pids says 0 for "a prepared transaction", so a session that waits for a table counts if the branch has locked that one.
    const auto waiters = server->read(
        "SELECT a.pid, a.usename, left(a.query, 500), (extract(epoch FROM clock_timestamp() - a.query_start) * 1000)::bigint"
        " FROM pg_stat_activity a WHERE a.pid IN (SELECT w.pid FROM pg_locks w WHERE NOT w.granted AND (w.transactionid = '" +
        low_bits(branch) + "'::xid OR (w.relation IN (SELECT relation FROM " + locks +
        " l) AND 0 = ANY (pg_blocking_pids(w.pid))))) ORDER BY a.query_start");
    if (!waiters) return failed(waiters.error());
    for (const Row& row : *waiters)
        held.waiters.push_back({text(row, 0), text(row, 1), without_values(text(row, 2), Engine::postgresql),
                                row[3] ? std::optional(number<std::int64_t>(row, 3)) : std::nullopt});
    if (std::any_of(held.waiters.begin(), held.waiters.end(),
                    [](const auto& waiter) { return waiter.query == "<insufficient privilege>"; }))
        if (const auto me = server->read("SELECT quote_ident(current_user)"))
            held.missing.push_back(
                msg("GRANT pg_read_all_stats TO %1 would show the queries of other users' waiting sessions", text(me->front(), 0)));
    const std::string owner = server->quoted(branch.owner);
    const auto sessions = server->read(
        "SELECT usename, application_name, client_addr, count(*) FROM pg_stat_activity WHERE usename = " + owner +
        " AND datid IS NOT NULL AND pid <> pg_backend_pid() AND application_name <> 'indoubt' GROUP BY 1, 2, 3 ORDER BY 4 DESC, 2 LIMIT " +
        sessions_listed);
    if (!sessions) return failed(sessions.error());
    for (const Row& row : *sessions) held.connected.push_back({text(row, 0), text(row, 1), text(row, 2), number<std::uint64_t>(row, 3)});
    const auto grant = server->read(missing_grant(owner));
    if (grant && !grant->empty())
        held.missing.push_back(msg("to resolve it, run %1 or connect as %2", text(grant->front(), 0), branch.owner));
    return held;
}

std::string PostgresServer::command(const Branch& branch, Resolution resolution) const {
    return std::string(word(resolution)) + " PREPARED " + as_literal(branch.listed) + ";";
}

Result<PostgresServer::Privileges> PostgresServer::rights(const Branch& branch) {
    m_looked_at.reset();  // a pool or a failover may have put another server behind an old connection
    const auto connected = connection(branch.database);
    if (!connected) return connected.error();
    PostgresConnection* const server = *connected;
    constexpr int has_set_option = 160000;  // from this version on, membership alone does not permit SET ROLE
    const std::string needed = server->version() >= has_set_option ? "SET" : "MEMBER";
    const auto facts = server->read(
        "SELECT pg_is_in_recovery(), current_user = p.owner OR (SELECT rolsuper FROM pg_roles WHERE rolname = current_user),"
        " pg_has_role(p.owner, '" +
        needed +
        "'), p.transaction, 'GRANT ' || quote_ident(p.owner) || ' TO ' || quote_ident(current_user) FROM "
        "(SELECT 1) one LEFT JOIN pg_prepared_xacts p ON p.gid = " +
        server->quoted(branch.listed));
    if (!facts) return facts.error();
    const Row& row = facts->front();
    if (text(row, 0) == "t") return base::failed_precondition(msg("this server is a replica: resolve the branch on its primary"));
    if (text(row, 3) != low_bits(branch)) return Privileges{.gone = true};
    if (text(row, 1) != "t" && text(row, 2) != "t")
        return base::failed_precondition(
            msg("only %1 or a superuser can resolve it: connect as one of them, or run %2", branch.owner, text(row, 4)));
    return Privileges{.takes_role = text(row, 1) != "t"};
}

std::optional<Text> PostgresServer::refuses(const Branch& branch) {
    const auto may = rights(branch);
    return may ? std::nullopt : std::optional(may.error().message);
}

Settled PostgresServer::settle(const Branch& branch, Resolution resolution) {
    using End = Settled::End;
    const auto may = rights(branch);
    if (!may) return {End::refused, {}, may.error().message};
    if (may->gone) return read_back(branch, resolution, {}, 0);
    const auto connected = connection(branch.database);  // that same one
    if (!connected) return {End::refused, {}, connected.error().message};
    PostgresConnection* const server = *connected;
    if (may->takes_role)
        if (const auto role = server->command("SET ROLE " + server->quoted(branch.owner)); !role)
            return {End::refused, {}, role.error().message};
    const int session = server->session();
    const std::string command = std::string(word(resolution)) + " PREPARED";
    const auto answer = server->command(command + " " + server->quoted(branch.listed));
    const std::string state = server->state();
    if (answer || answer.error().code != ErrorCode::unavailable) static_cast<void>(server->command("RESET ROLE"));
    if (answer) return read_back(branch, resolution, {}, session);
    const bool unknown_id = state == "42704";  // somebody else was quicker
    if (!unknown_id && answer.error().code != ErrorCode::unavailable) return {End::refused, {}, answer.error().message};
    return read_back(branch, resolution, unknown_id ? Text() : answer.error().message, unknown_id ? 0 : session);
}

// What the server holds of the branch now. `lost`: why no answer came; empty: one came. `session`: that was asked to resolve it; 0: none
// was.
Settled PostgresServer::read_back(const Branch& branch, Resolution resolution, const Text& lost, int session) {
    using End = Settled::End;
    const bool sent = session != 0;
    if (!lost.empty()) m_looked_at.reset();
    auto server = connection(branch.database);
    if (!server && !sent && server.error().code == ErrorCode::failed_precondition) server = connection({});  // any database has the status
    const std::string number = std::to_string(branch.transaction);
    const auto facts = server ? (*server)->read("SELECT txid_status(" + number +
                                                "), EXISTS (SELECT 1 FROM pg_prepared_xacts WHERE transaction = '" + low_bits(branch) +
                                                "'::xid), EXISTS (SELECT 1 FROM pg_stat_activity WHERE pid = " + std::to_string(session) +
                                                "), pg_is_in_recovery()")
                              : Result<Rows>(server.error());
    if (!facts) {
        m_looked_at.reset();
        return {End::unknown,
                {},
                msg("the response was lost (%1), and the server could not be queried again", lost.empty() ? facts.error().message : lost)};
    }
    if (text(facts->front(), 3) == "t")
        return {End::unknown, {}, msg("this server is now a replica: check the outcome of the branch on its primary")};
    const std::string& status = text(facts->front(), 0);
    if (text(facts->front(), 1) == "t") {
        if (!lost.empty() && text(facts->front(), 2) == "t")
            return {End::unknown, {}, msg("the response was lost (%1), and the statement may still be running", lost)};
        return {End::refused, {}, lost.empty() ? msg("it is still prepared") : msg("it is still prepared: %1", lost)};
    }
    const Text reported = status == "committed" ? msg("transaction %1 is committed", number) : msg("transaction %1 is aborted", number);
    if (status == "committed") return {sent && resolution == Resolution::commit ? End::done : End::before, Resolution::commit, reported};
    if (status == "aborted") return {sent && resolution == Resolution::rollback ? End::done : End::before, Resolution::rollback, reported};
    if (status == "in progress") return {End::unknown, {}, msg("transaction %1 is about to finish", number)};
    return {End::before, {}, msg("it is no longer prepared, and the server no longer has the outcome of transaction %1", number)};
}

}  // namespace indoubt::databases
