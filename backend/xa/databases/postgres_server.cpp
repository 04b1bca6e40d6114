// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/postgres_server.h"

#include <algorithm>
#include <chrono>
#include <map>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "xa/databases/query_values.h"
#include "xa/databases/wait_queue.h"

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

// A literal that psql accepts, whatever bytes the text holds.
std::string as_literal(const std::string& text) {
    std::string literal;
    bool escaped = false;
    for (const unsigned char letter : text) {
        if (letter == '\'')
            literal += "''";
        else if (letter == '\\')
            literal += "\\\\", escaped = true;
        else if (letter < ' ' || letter == 0x7f) {
            literal += "\\x" + base::hex_number(letter, 2);
            escaped = true;
        } else
            literal += static_cast<char>(letter);
    }
    return (escaped ? "E'" : "'") + literal + "'";
}

// The snapshot lists every prepared transaction, so it is read in a subquery: once, and not for each row.
constexpr const char* list_query =
    "SELECT pg_is_in_recovery(), (extract(epoch FROM clock_timestamp()) * 1000)::bigint,"
    " (SELECT txid_snapshot_xmax(txid_current_snapshot())),"
    " p.gid, p.database, p.owner, (extract(epoch FROM p.prepared) * 1000)::bigint, p.transaction, age(p.transaction),"
    " extract(epoch FROM pg_postmaster_start_time())"
    " FROM (SELECT 1) one LEFT JOIN pg_prepared_xacts p ON true ORDER BY p.prepared, p.gid";

constexpr const char* sessions_listed = "5";  // the largest groups

constexpr const char* maintenance_database = "postgres";

// Two columns: whether the connected user can take the role `owner`, an expression, and the statement that would allow it. From version 16
// on, membership alone does not permit SET ROLE, and a plain GRANT keeps the options of an existing membership.
std::string role_columns(const PostgresConnection& server, const std::string& owner) {
    constexpr int has_set_option = 160000;
    const bool set = server.version() >= has_set_option;
    return "pg_has_role(" + owner + (set ? ", 'SET')" : ", 'MEMBER')") + ", 'GRANT ' || quote_ident(" + owner +
           ") || ' TO ' || quote_ident(current_user)" + (set ? " || ' WITH SET TRUE'" : "");
}

// Whether the lock `w` has to wait for the lock `l`: they are on the same object, and their modes conflict as in the manual's table.
constexpr const char* lock_conflicts =
    "l.locktype = w.locktype AND (l.database, l.relation, l.page, l.tuple, l.transactionid::text, l.classid, l.objid, l.objsubid)"
    " IS NOT DISTINCT FROM (w.database, w.relation, w.page, w.tuple, w.transactionid::text, w.classid, w.objid, w.objsubid)"
    " AND substr((ARRAY['.......X', '......XX', '....XXXX', '...XXXXX', '..XX.XXX', '..XXXXXX', '.XXXXXXX', 'XXXXXXXX'])"
    "[array_position(modes, l.mode)], array_position(modes, w.mode), 1) = 'X'";
constexpr const char* lock_modes =
    "(SELECT ARRAY['AccessShareLock', 'RowShareLock', 'RowExclusiveLock', 'ShareUpdateExclusiveLock', 'ShareLock',"
    " 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock'] AS modes) m";

std::string low_bits(const Branch& branch) { return std::to_string(static_cast<std::uint32_t>(branch.transaction)); }

// The branch's locks. Until the server restarts, they are listed under the virtual id of the session that prepared it, so the manual's join
// on '-1/' finds them only after a restart. The lock on its own transaction id always leads to them.
std::string locks_of(const Branch& branch) {
    return "(SELECT l.* FROM pg_locks x JOIN pg_locks l ON l.virtualtransaction = x.virtualtransaction AND l.pid IS NULL"
           " WHERE x.locktype = 'transactionid' AND x.mode = 'ExclusiveLock' AND x.granted AND x.pid IS NULL AND x.transactionid = '" +
           low_bits(branch) + "'::xid)";
}

// Makes the session wait for the synchronous standbys, and report a wait that was cancelled. False: the server has none.
bool await_standbys(PostgresConnection& server) {
    const auto rows = server.read(
        "SELECT set_config('client_min_messages', 'warning', false), CASE WHEN current_setting('synchronous_commit') IN ('off', 'local') "
        "THEN set_config('synchronous_commit', 'on', false) END WHERE current_setting('synchronous_standby_names') <> ''");
    return !rows || !rows->empty();
}

}  // namespace

Result<std::unique_ptr<Server>> PostgresServer::open(const Opening& opening) {
    std::unique_ptr<PostgresServer> server(new PostgresServer(opening));
    const Leave leave{*server};
    if (const auto connected = server->connection({}); !connected) return connected.error();
    return std::unique_ptr<Server>(std::move(server));
}

PostgresServer::Leave::~Leave() {
    server.m_looked_at.reset();
    server.move_to_maintenance_database();
}

void PostgresServer::move_to_maintenance_database() {
    if (!m_watched || m_database == maintenance_database || m_watched->database == maintenance_database) return;
    auto moved = m_may_move ? m_watched->connection.sibling(m_opening, maintenance_database) : std::nullopt;
    m_watched.reset();
    // Behind a pool, that name may lead elsewhere.
    const auto reached = moved ? identify(*moved) : Result<ServerIdentity>(ServerIdentity{});
    m_may_move = reached && reached->started == m_started && reached->database == maintenance_database;
    if (m_may_move) m_watched.emplace(Open{maintenance_database, std::move(*moved)});
}

Result<PostgresConnection*> PostgresServer::connection(const std::string& database) {
    std::optional<Open>& place = database.empty() ? m_watched : m_looked_at;
    const bool is_new = !place || (!database.empty() && place->database != database);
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
    m_about = {Engine::postgresql, server.version_text(), identity->system, {}, identity->system + ' ' + identity->started, server.tls()};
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
    const Leave leave{*this};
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
    if (!rows && connected && !m_watched) rows = ask();  // the server was restarted since the last poll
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

Result<> PostgresServer::add_tables(PostgresConnection& server, const Branch& branch, Held& held) {
    const std::string locks = locks_of(branch);
    const auto tables =
        server.read("SELECT c.oid::regclass, string_agg(DISTINCT l.mode, ', '), has_table_privilege(c.oid, 'SELECT') FROM " + locks +
                    " l JOIN pg_class c ON c.oid = l.relation"
                    " WHERE l.database IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))"
                    " AND c.relkind IN ('r', 'm') GROUP BY c.oid ORDER BY 1");
    if (!tables) return tables.error();
    // Counting the rows scans the whole table, so it is done only for tables of at most 80 MB, and while time remains.
    constexpr std::int64_t bytes_max = 80'000'000;
    // Both queries read the table, and would queue behind a session that waits for an exclusive lock.
    const std::string at_once = "SET LOCAL lock_timeout = 100; SELECT ";
    const auto counts_until = std::chrono::steady_clock::now() + std::chrono::seconds(2);
    bool uncounted = false;
    for (const Row& row : *tables) {
        Held::Table table{text(row, 0), text(row, 1), {}};
        if (text(row, 2) != "t")
            held.missing.push_back(msg("GRANT SELECT ON %1 would show how many of its rows are locked", table.name));
        else if (std::chrono::steady_clock::now() < counts_until) {
            const auto size = server.read(at_once + "pg_relation_size(" + server.quoted(table.name) + "::regclass)");
            const bool small = size && !size->empty() && number<std::int64_t>(size->front(), 0) <= bytes_max;
            const auto rows =
                small ? server.read(at_once + "count(*) FROM " + table.name + " WHERE xmax = '" + low_bits(branch) + "'::xid") : size;
            if (!rows && rows.error().code == ErrorCode::unavailable) return rows.error();
            if (small && rows && !rows->empty()) table.rows = number<std::uint64_t>(rows->front(), 0);
            // Other sessions cannot see its new rows, and rows that it changed in a savepoint or locked with others carry another number.
            if (table.rows == 0U && table.mode != "AccessShareLock") table.rows.reset(), uncounted = true;
        }
        held.tables.push_back(std::move(table));
    }
    if (uncounted)
        held.missing.push_back(msg("PostgreSQL cannot count the rows that a branch has inserted, or has changed in a savepoint"));
    return base::Ok{};
}

Result<Held> PostgresServer::held(const Branch& branch) {
    const Leave leave{*this};
    const auto connected = connection(branch.database);
    if (!connected) return connected.error();
    PostgresConnection* const server = *connected;
    Held held;
    if (const auto added = add_tables(*server, branch, held); !added) return added.error();
    const std::string locks = locks_of(branch);
    const auto advisory = server->read(
        "SELECT DISTINCT CASE objsubid WHEN 1 THEN (classid::bigint << 32 | objid::bigint)::text ELSE classid::int || ', ' || objid::int "
        "END"
        " FROM " +
        locks + " l WHERE locktype = 'advisory' ORDER BY 1");
    if (!advisory) return advisory.error();
    for (const Row& row : *advisory) held.advisory_locks.push_back(text(row, 0));
    // pg_blocking_pids says 0 for any prepared transaction, so the branch's own locks decide who waits for this one.
    const auto waiters =
        server->read("WITH l AS " + locks +
                     " SELECT a.pid, a.usename, left(a.query, 500), (extract(epoch FROM clock_timestamp() - a.query_start) * 1000)::bigint,"
                     " EXISTS (SELECT 1 FROM l WHERE " +
                     lock_conflicts +
                     "), array_to_string(pg_blocking_pids(w.pid), ' ')"
                     " FROM pg_locks w JOIN pg_stat_activity a ON a.pid = w.pid, " +
                     lock_modes + " WHERE NOT w.granted ORDER BY a.query_start");
    if (!waiters) return waiters.error();
    std::vector<Wait> waits;
    for (const Row& row : *waiters) {
        waits.push_back({{text(row, 0), text(row, 1), without_values(text(row, 2), Engine::postgresql),
                          row[3] ? std::optional(number<std::int64_t>(row, 3)) : std::nullopt},
                         text(row, 4) == "t"});
        waits.back().blockers = base::owned(base::words_in(text(row, 5)));
    }
    held.waiters = held_up(waits);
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
    if (!sessions) return sessions.error();
    for (const Row& row : *sessions) held.connected.push_back({text(row, 0), text(row, 1), text(row, 2), number<std::uint64_t>(row, 3)});
    const auto grant = server->read("SELECT " + role_columns(*server, owner));
    if (grant && !grant->empty() && text(grant->front(), 0) != "t")
        held.missing.push_back(msg("to resolve it, run %1 or connect as %2", text(grant->front(), 1), branch.owner));
    return held;
}

std::string PostgresServer::command(const Branch& branch, Resolution resolution) const {
    return std::string(word(resolution)) + " PREPARED " + as_literal(branch.listed) + ";";
}

std::vector<PostgresServer::Privileges> PostgresServer::rights(const std::vector<const Branch*>& branches) {
    const auto refuse_all = [&](const Text& why) { return std::vector<Privileges>(branches.size(), {.refusal = why}); };
    m_looked_at.reset();  // a pool or a failover may have put another server behind an old connection
    const auto connected = connection(branches.front()->database);
    if (!connected) return refuse_all(connected.error().message);
    const std::string numbers = base::join(branches, ",", [](const Branch* branch) { return low_bits(*branch); });
    const auto facts =
        (*connected)
            ->read(
                "SELECT pg_is_in_recovery(), p.gid, p.transaction, current_user = p.owner OR (SELECT rolsuper FROM pg_roles WHERE rolname ="
                " current_user), " +
                role_columns(**connected, "p.owner") + " FROM (SELECT 1) one LEFT JOIN pg_prepared_xacts p ON p.transaction = ANY ('{" +
                numbers + "}'::xid[])");
    if (!facts) return refuse_all(facts.error().message);
    if (text(facts->front(), 0) == "t") return refuse_all(msg("this server is a replica: resolve the branch on its primary"));
    std::map<std::string, const Row*> by_number;
    for (const Row& row : *facts) by_number[text(row, 2)] = &row;
    std::vector<Privileges> all;
    for (const Branch* const branch : branches) {
        const Row* const row = by_number[low_bits(*branch)];
        if (!row || text(*row, 1) != branch->listed)
            all.push_back({.gone = true});
        else if (text(*row, 3) != "t" && text(*row, 4) != "t")
            all.push_back(
                {.refusal = msg("only %1 or a superuser can resolve it: connect as one of them, or run %2", branch->owner, text(*row, 5))});
        else
            all.push_back({.takes_role = text(*row, 3) != "t"});
    }
    return all;
}

std::vector<std::optional<Text>> PostgresServer::refuses_each(const std::vector<Branch>& branches) {
    const Leave leave{*this};
    std::map<std::string, std::vector<const Branch*>> by_database;
    for (const Branch& branch : branches) by_database[branch.database].push_back(&branch);
    std::vector<std::optional<Text>> reasons(branches.size());
    for (const auto& [database, group] : by_database) {
        const auto may = rights(group);
        for (std::size_t at = 0; at < group.size(); ++at) reasons[static_cast<std::size_t>(group[at] - branches.data())] = may[at].refusal;
    }
    return reasons;
}

std::vector<Settled> PostgresServer::settle_each(const std::vector<Order>& orders) {
    const Leave leave{*this};
    std::vector<Settled> results(orders.size(), {Settled::End::refused, {}, msg("the connection was lost before anything was sent")});
    std::map<std::string, std::vector<Attempt>> by_database;
    for (std::size_t at = 0; at < orders.size(); ++at)
        by_database[orders[at].branch.database].push_back({&orders[at].branch, &results[at], orders[at].resolution});
    for (const auto& [database, wanted] : by_database) read_back(send(wanted));
    return results;
}

std::vector<Settled> PostgresServer::ended_each(const std::vector<Branch>& branches) {
    const Leave leave{*this};
    std::vector<Settled> results(branches.size());
    std::map<std::string, std::vector<Attempt>> by_database;
    for (std::size_t at = 0; at < branches.size(); ++at) by_database[branches[at].database].push_back({&branches[at], &results[at]});
    for (const auto& [database, attempts] : by_database) read_back(attempts);
    return results;
}

std::vector<PostgresServer::Attempt> PostgresServer::send(const std::vector<Attempt>& wanted) {
    std::vector<const Branch*> branches;
    for (const Attempt& attempt : wanted) branches.push_back(attempt.branch);
    const auto may = rights(branches);
    const bool is_replicated = m_looked_at && await_standbys(m_looked_at->connection);
    std::vector<Attempt> attempts;
    for (std::size_t at = 0; at < wanted.size(); ++at) {
        Attempt attempt = wanted[at];
        if (may[at].refusal) attempt.result->text = *may[at].refusal;
        if (may[at].gone) attempts.push_back(attempt);
        if (may[at].refusal || may[at].gone || !m_looked_at) continue;
        PostgresConnection& server = m_looked_at->connection;
        const auto fail = [&](const Error& error) {
            attempt.result->text = error.message;
            if (error.code == ErrorCode::unavailable) m_looked_at.reset();
        };
        // While earlier branches were resolved, this one may have ended, and another one may have taken its name.
        const auto status = server.read("SELECT txid_status(" + std::to_string(attempt.branch->transaction) + ")");
        if (!status) {
            fail(status.error());
            continue;
        }
        if (text(status->front(), 0) != "in progress") {
            attempts.push_back(attempt);
            continue;
        }
        if (may[at].takes_role)
            if (const auto role = server.command("SET ROLE " + server.quoted(attempt.branch->owner)); !role) {
                fail(role.error());
                continue;
            }
        attempt.session = server.session();
        const auto answer = server.command(std::string(word(attempt.resolution)) + " PREPARED " + server.quoted(attempt.branch->listed));
        const bool lost = !answer && answer.error().code == ErrorCode::unavailable;
        const bool unknown_id = !answer && server.state() == "42704";  // another session resolved it first
        if (lost) attempt.lost = answer.error().message;
        attempt.unreplicated = server.skipped_replication() || (lost && is_replicated);
        if (unknown_id) attempt.session = 0;
        if (answer || lost || unknown_id)
            attempts.push_back(attempt);
        else
            attempt.result->text = answer.error().message;
        if (lost || (may[at].takes_role && !server.command("RESET ROLE"))) m_looked_at.reset();
    }
    return attempts;
}

void PostgresServer::read_back(const std::vector<Attempt>& attempts) {
    using End = Settled::End;
    if (attempts.empty()) return;
    std::string values;
    bool any_sent = false;
    for (std::size_t at = 0; at < attempts.size(); ++at) {
        const Attempt& attempt = attempts[at];
        values += (at == 0 ? "(" : ", (") + std::to_string(at) + ", " + std::to_string(attempt.branch->transaction) + "::bigint, '" +
                  low_bits(*attempt.branch) + "'::xid, " + std::to_string(attempt.session) + ")";
        any_sent = any_sent || attempt.session != 0;
    }
    auto server = connection(attempts.front().branch->database);
    // Any database has the status, and that of the branch may have been dropped since.
    if (!server && !any_sent) {
        const std::string listed_by = m_about.identity;
        m_watched.reset();
        if (auto other = connection({}); other && m_about.identity == listed_by) server = other;
    }
    const auto facts = server ? (*server)->read(
                                    "SELECT txid_status(number), low IN (SELECT transaction FROM pg_prepared_xacts),"
                                    " session IN (SELECT pid FROM pg_stat_activity), pg_is_in_recovery() FROM (VALUES " +
                                    values + ") v (place, number, low, session) ORDER BY place")
                              : Result<Rows>(server.error());
    const auto outcome = [](const Attempt& attempt, const Row& row) -> Settled {
        const Text& lost = attempt.lost;
        if (text(row, 3) == "t")
            return {End::unknown, {}, msg("this server is now a replica: check the outcome of the branch on its primary")};
        if (text(row, 1) == "t") {
            if (!lost.empty() && text(row, 2) == "t")
                return {End::unknown, {}, msg("the response was lost (%1), and the statement may still be running", lost)};
            return {End::refused, {}, lost.empty() ? msg("it is still prepared") : msg("it is still prepared: %1", lost)};
        }
        const std::string &status = text(row, 0), id = std::to_string(attempt.branch->transaction);
        const auto finished = [&](Resolution way, const Text& reported) {
            if (attempt.unreplicated)
                return Settled{
                    End::unknown,
                    {},
                    msg("%1 on this server, but its synchronous standby has not confirmed that; after a failover, resolve the branch again",
                        reported)};
            return Settled{attempt.session != 0 && attempt.resolution == way ? End::done : End::before, way, reported};
        };
        if (status == "committed") return finished(Resolution::commit, msg("transaction %1 is committed", id));
        if (status == "aborted") return finished(Resolution::rollback, msg("transaction %1 is aborted", id));
        if (status == "in progress") return {End::unknown, {}, msg("transaction %1 is about to finish", id)};
        return {End::before, {}, msg("it is no longer prepared, and the server no longer has the outcome of transaction %1", id)};
    };
    for (std::size_t at = 0; at < attempts.size(); ++at) {
        const Attempt& attempt = attempts[at];
        if (facts)
            *attempt.result = outcome(attempt, facts->at(at));
        else
            *attempt.result = {End::unknown,
                               {},
                               msg("the response was lost (%1), and the server could not be queried again",
                                   attempt.lost.empty() ? facts.error().message : attempt.lost)};
    }
}

}  // namespace indoubt::databases
