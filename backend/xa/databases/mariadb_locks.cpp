// SPDX-License-Identifier: GPL-3.0-or-later
// What a branch at MariaDB or MySQL has locked, and who waits for it.
#include <algorithm>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "xa/databases/mariadb_server.h"
#include "xa/databases/query_values.h"
#include "xa/databases/xa_id.h"

namespace indoubt::databases {

namespace {

using base::ErrorCode;

// Reading performance_schema.data_locks visits every row lock, and can stall a server that has many.
constexpr std::uint64_t row_locks_max = 200'000;

std::string sql_list(const std::set<std::uint64_t>& ids) {
    std::string list = "(NULL";
    for (const std::uint64_t id : ids) list += ", " + std::to_string(id);
    return list + ")";
}

// Columns: the session, its user, its query, and the seconds that it has waited.
Held::Waiter innodb_waiter(const Row& row) {
    return {text(row, 0), text(row, 1), without_values(text(row, 2), Engine::mariadb),
            std::max<std::int64_t>(number<std::int64_t>(row, 3), 0) * 1000};
}

// Further columns: the blocking transaction and its session.
Wait innodb_wait(const Row& row, const std::set<std::uint64_t>& own) {
    return {innodb_waiter(row), own.contains(number<std::uint64_t>(row, 4)), {text(row, 5)}};
}

// Left to itself, MySQL looks for a wait between every pair of transactions.
constexpr const char* innodb_wait_columns =
    "SELECT STRAIGHT_JOIN r.trx_mysql_thread_id, p.user, left(r.trx_query, 500), unix_timestamp() - unix_timestamp(r.trx_wait_started), "
    "b.trx_id,"
    " b.trx_mysql_thread_id";

}  // namespace

// performance_schema prints an id as it is, or in hexadecimal digits if it has bytes that cannot be printed.
bool MariadbServer::Preparer::prepared(const Branch& listed) const {
    const auto same = [](std::string printed, const std::string& bytes) {
        if (printed.ends_with('\0')) printed.pop_back();  // MariaDB adds it to the digits
        return printed == bytes || base::lower(printed) == "0x" + base::hex_of(bytes);
    };
    const auto id = xa_of_sql(listed.listed);
    return id && same(global, id->global) && same(branch, id->branch);
}

Result<std::vector<MariadbServer::Preparer>> MariadbServer::preparers() {
    const auto rows = ask(
        "SELECT e.xid_gtrid, e.xid_bqual, t.processlist_id, e.thread_id, e.event_id FROM performance_schema.events_transactions_current e"
        " JOIN performance_schema.threads t ON t.thread_id = e.thread_id WHERE e.xa_state = 'PREPARED' AND e.state = 'ACTIVE'");
    if (!rows && rows.error().code == ErrorCode::unavailable) return rows.error();
    std::vector<Preparer> found;
    if (rows)
        for (const Row& row : *rows)
            found.push_back(
                {text(row, 0), text(row, 1), number<std::uint64_t>(row, 2), number<std::uint64_t>(row, 3), number<std::uint64_t>(row, 4)});
    return found;
}

// A transaction can be attributed to a branch while the connection that prepared it is open and has begun nothing else. The remaining
// transactions belong to the remaining branches.
Result<MariadbServer::Candidates> MariadbServer::transactions_of(const Branch& branch, const InnodbStatus& status, bool with_locks) {
    const auto listed = recover();
    if (!listed) return listed.error();
    if (std::find(listed->begin(), listed->end(), branch.listed) == listed->end()) return Candidates{{}, true};
    const auto known = preparers();
    if (!known) return known.error();
    const auto owners = with_locks && !known->empty() ? ask("SELECT engine_transaction_id, thread_id, event_id FROM"
                                                            " performance_schema.data_locks WHERE lock_type = 'TABLE'")
                                                      : Result<Rows>(Rows{});
    if (!owners && owners.error().code == ErrorCode::unavailable) return owners.error();
    Candidates rest;
    for (const auto& [id, transaction] : status.prepared) rest.transactions.insert(id);
    std::size_t branches = listed->size();
    for (const Preparer& preparer : *known) {
        std::set<std::uint64_t> own;
        for (const auto& [id, transaction] : status.prepared)
            if (transaction.connection != 0 && transaction.connection == preparer.connection) own.insert(id);
        if (owners)
            for (const Row& row : *owners)
                if (number<std::uint64_t>(row, 1) == preparer.thread && number<std::uint64_t>(row, 2) >= preparer.event &&
                    status.prepared.contains(number<std::uint64_t>(row, 0)))
                    own.insert(number<std::uint64_t>(row, 0));
        if (own.size() != 1) continue;
        if (preparer.prepared(branch)) return Candidates{own, true};
        branches -= rest.transactions.erase(*own.begin());
    }
    rest.exact = rest.transactions.empty() || (branches == 1 && rest.transactions.size() == 1);
    return rest;
}

Result<> MariadbServer::add_mariadb_locks(const Candidates& own, Held& held, std::vector<Wait>& waits) {
    const auto rows = ask_innodb(
        std::string(innodb_wait_columns) +
        ", l.lock_table FROM information_schema.innodb_lock_waits w"
        " JOIN information_schema.innodb_trx r ON r.trx_id = w.requesting_trx_id AND r.trx_requested_lock_id = w.requested_lock_id"
        " JOIN information_schema.innodb_trx b ON b.trx_id = w.blocking_trx_id"
        " LEFT JOIN information_schema.innodb_locks l ON l.lock_id = w.requested_lock_id"
        " LEFT JOIN information_schema.processlist p ON p.id = r.trx_mysql_thread_id ORDER BY r.trx_wait_started");
    if (!rows) return rows.error();
    std::set<std::string> tables;  // MariaDB shows only the locks that have a waiter
    for (const Row& row : *rows)
        if (waits.emplace_back(innodb_wait(row, own.transactions)).for_branch && !text(row, 6).empty()) tables.insert(text(row, 6));
    for (const std::string& table : tables) held.tables.push_back({table, {}, {}});
    const auto others = ask_value("SELECT count(*) FROM information_schema.processlist WHERE state = 'Waiting for table metadata lock'");
    if (!others) return others.error();
    if (*others != "0")
        held.missing.push_back(
            msg("sessions waiting for a table metadata lock: %1. MariaDB does not report who holds these locks", *others));
    return base::Ok{};
}

Result<> MariadbServer::add_mysql_locks(const Candidates& own, Held& held, std::vector<Wait>& waits) {
    // Adding 0 avoids the table's index, which visits all locks again for each id.
    const std::string locks = "performance_schema.data_locks WHERE engine_transaction_id + 0 IN " + sql_list(own.transactions);
    // A new row has no lock entry until a session waits for it, so a count of zero proves nothing.
    const auto tables =
        ask("SELECT concat('`', object_schema, '`.`', object_name, '`'), group_concat(DISTINCT if(lock_type = 'TABLE', lock_mode, NULL)"
            " SEPARATOR ', '), nullif(count(DISTINCT if(index_name IN ('PRIMARY', 'GEN_CLUST_INDEX') AND lock_mode NOT LIKE '%,GAP%'"
            " AND coalesce(lock_data, '') <> 'supremum pseudo-record', coalesce(lock_data, engine_lock_id), NULL)), 0) FROM " +
            locks + " GROUP BY object_schema, object_name ORDER BY 1");
    if (!tables) return tables.error();
    for (const Row& row : *tables)
        held.tables.push_back(
            {text(row, 0), text(row, 1), own.exact && row[2] ? std::optional(number<std::uint64_t>(row, 2)) : std::nullopt});
    const auto rows = ask_innodb(std::string(innodb_wait_columns) +
                                 " FROM performance_schema.data_lock_waits w"
                                 " JOIN information_schema.innodb_trx r ON r.trx_id = w.requesting_engine_transaction_id"
                                 " JOIN information_schema.innodb_trx b ON b.trx_id = w.blocking_engine_transaction_id"
                                 " LEFT JOIN information_schema.processlist p ON p.id = r.trx_mysql_thread_id ORDER BY r.trx_wait_started");
    if (!rows) return rows.error();
    for (const Row& row : *rows) waits.push_back(innodb_wait(row, own.transactions));
    // DDL and LOCK TABLES wait for the branch's metadata lock, and every other statement on that table then queues behind them.
    const auto pending =
        ask("SELECT t.processlist_id, t.processlist_user, left(t.processlist_info, 500), t.processlist_time, concat('`', m.object_schema, "
            "'`.`',"
            " m.object_name, '`'), m.lock_type IN ('EXCLUSIVE', 'SHARED_NO_READ_WRITE', 'SHARED_NO_WRITE', 'SHARED_READ_ONLY')"
            " FROM performance_schema.metadata_locks m JOIN performance_schema.threads t ON t.thread_id = m.owner_thread_id"
            " WHERE m.object_type = 'TABLE' AND m.lock_status = 'PENDING' ORDER BY 6 DESC, 4 DESC");
    if (!pending) return pending.error();
    for (const Held::Table& table : held.tables) {
        std::vector<std::string> ahead;
        for (const Row& row : *pending) {
            if (text(row, 4) != table.name) continue;
            waits.push_back({innodb_waiter(row), text(row, 5) == "1", ahead});
            if (waits.back().for_branch) ahead.push_back(text(row, 0));
        }
    }
    return base::Ok{};
}

Result<Held> MariadbServer::held(const Branch& branch) {
    Held held;
    const auto unknown = [&held](const Text& why) {
        held.known = false;
        held.missing.push_back(why);
    };
    const auto status = transactions();
    if (!status) {
        if (status.error().code != ErrorCode::permission_denied) return status.error();
        unknown(msg("GRANT PROCESS ON *.* TO %1 would show which sessions are waiting for prepared branches", m_account));
        return held;
    }
    if (is_mysql()) {
        const auto enabled = ask_value("SELECT @@performance_schema");
        if (!enabled) return enabled.error();
        if (*enabled != "1")
            unknown(msg("performance_schema is disabled, so the server does not report locks"));
        else if (status->row_locks > row_locks_max)
            unknown(msg("the server holds %1 row locks; listing them could stall it", status->row_locks));
    }
    const auto own = transactions_of(branch, *status, is_mysql() && held.known);
    if (!own) return own.error();
    if (own->exact && own->transactions.size() == 1) held.changed_rows = status->prepared.at(*own->transactions.begin()).changed_rows;
    if (held.known) {
        std::vector<Wait> waits;
        const auto added = is_mysql() ? add_mysql_locks(*own, held, waits) : add_mariadb_locks(*own, held, waits);
        if (!added && added.error().code != ErrorCode::permission_denied) return added.error();
        if (!added) unknown(msg("GRANT SELECT ON performance_schema.* TO %1 would show the locks and the waiting sessions", m_account));
        held.waiters = held_up(waits);
        // InnoDB's purge and statistics threads also queue for metadata locks, but they are not sessions.
        std::erase_if(held.waiters, [](const Held::Waiter& waiter) { return waiter.session.empty(); });
    }
    if (held.known && !own->exact)
        held.missing.push_back(
            msg("%1 does not report which locks belong to this branch, so this also covers other prepared branches", name(m_about.engine)));
    // Only performance_schema can tell Indoubt's other connections from those of an application.
    const auto ours =
        ask("SELECT processlist_id FROM performance_schema.session_account_connect_attrs"
            " WHERE attr_name = 'program_name' AND attr_value = 'indoubt'");
    if (!ours && ours.error().code == ErrorCode::unavailable) return ours.error();
    std::string excluded = "connection_id()";
    if (ours)
        for (const Row& row : *ours) excluded += ", " + std::to_string(number<std::uint64_t>(row, 0));
    const auto sessions =
        ask("SELECT user, substring_index(host, ':', 1), count(*) FROM information_schema.processlist WHERE id NOT IN (" + excluded +
            ") AND user NOT IN ('system user', 'event_scheduler', 'unauthenticated user') GROUP BY 1, 2 ORDER BY 3 DESC, 1 LIMIT 5");
    if (!sessions) return sessions.error();
    for (const Row& row : *sessions) held.connected.push_back({text(row, 0), {}, text(row, 1), number<std::uint64_t>(row, 2)});
    return held;
}

}  // namespace indoubt::databases
