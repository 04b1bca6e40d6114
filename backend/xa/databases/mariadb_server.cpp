// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/mariadb_server.h"

#include <mysqld_error.h>

#include <algorithm>
#include <cctype>
#include <chrono>
#include <limits>
#include <thread>

#include "base/encoding.h"
#include "base/text.h"
#include "xa/databases/xa_id.h"

namespace indoubt::databases {

namespace {

using base::Error;
using base::ErrorCode;

// A row of MySQL's XA RECOVER CONVERT XID, spelled as MariaDB's XA RECOVER FORMAT='SQL' would. Both servers accept that spelling.
std::string spelled_xid(const Row& row) {
    const std::string& digits = text(row, 3);  // 0x, then the global id and the branch id
    const std::string bytes = digits.size() < 2 ? "" : base::from_hex(digits.substr(2, digits.size() / 2 * 2 - 2)).value_or("");
    const bool plain = std::all_of(bytes.begin(), bytes.end(), [](unsigned char letter) {
        return (letter < 0x80 && std::isalnum(letter) != 0) || letter == '-' || letter == '_' || letter == ' ';
    });
    const auto literal = [plain](const std::string& part) { return plain ? "'" + part + "'" : "X'" + base::hex_of(part) + "'"; };
    const std::size_t global = std::min(number<std::size_t>(row, 1), bytes.size());
    const auto format = number<std::int64_t>(row, 0);
    std::string xid = literal(bytes.substr(0, global));
    if (global < bytes.size() || format != 1) xid += "," + literal(bytes.substr(global));
    return format == 1 ? xid : xid + "," + std::to_string(format);
}

}  // namespace

Result<std::unique_ptr<Server>> MariadbServer::open(const Opening& opening) {
    std::unique_ptr<MariadbServer> server(new MariadbServer(opening));
    if (const auto connected = server->connect(); !connected) return connected.error();
    const auto denied = [](const auto& answer) { return !answer && answer.error().code == ErrorCode::permission_denied; };
    if (denied(server->ask("SHOW ENGINE INNODB STATUS"))) server->m_about.warnings.push_back(server->needs_process());
    if (server->is_mysql() && denied(server->replicates())) server->m_about.warnings.push_back(server->needs_replication_client());
    return std::unique_ptr<Server>(std::move(server));
}

Result<> MariadbServer::connect() {
    if (m_connection) return base::Ok{};
    auto opened = MariadbConnection::open(m_opening, m_password);
    if (!opened) return opened.error();
    m_connection.emplace(std::move(*opened));
    m_may_monitor = m_may_flush = true;
    auto known = read_about();  // each time: another server may answer at this address by now
    if (!known) m_connection.reset();
    return known;
}

Result<> MariadbServer::read_about() {
    // With autocommit=0 the first query would start a transaction, inside which XA COMMIT is rejected. InnoDB reports times in
    // the system's zone.
    if (const auto set = m_connection->ask("SET autocommit = 1, time_zone = 'SYSTEM'"); !set) return set.error();
    // The version in the handshake may be that of a proxy.
    const auto facts = m_connection->ask("SELECT version(), current_user()");
    if (!facts) return facts.error();
    if (facts->empty()) return base::failed_precondition(msg("unexpected response from the server"));
    const std::string &version = text(facts->front(), 0), &account = text(facts->front(), 1);
    m_about.engine = version.find("MariaDB") == std::string::npos ? Engine::mysql : Engine::mariadb;
    m_about.version = version.substr(0, version.find('-'));
    m_about.tls = m_connection->tls();
    constexpr int oldest_mysql = 8;
    if (is_mysql() && number<int>(facts->front(), 0) < oldest_mysql)
        return base::failed_precondition(msg("MySQL %1 is not supported; Indoubt needs MySQL 8.0 or later", m_about.version));
    const std::size_t host = account.rfind('@');
    m_account = "'" + account.substr(0, host) + "'@'" + (host == std::string::npos ? "%" : account.substr(host + 1)) + "'";
    // server_uid is made of the network card's address and the port, which two containers can have in common.
    const auto identity =
        m_connection->ask(is_mysql() ? "SELECT @@server_uuid" : "SELECT concat_ws(' ', @@server_uid, @@hostname, @@server_id)");
    if (!identity && identity.error().code == ErrorCode::unavailable) return identity.error();
    m_about.identity = m_about.running = identity && !identity->empty() ? text(identity->front(), 0) : std::string();
    return base::Ok{};
}

Text MariadbServer::needs_process() const {
    return msg("the PROCESS privilege is required to verify that the server executes the statement: GRANT PROCESS ON *.* TO %1", m_account);
}

Text MariadbServer::needs_replication_client() const {
    return msg("a privilege is required to check that this server is not a replica: GRANT REPLICATION CLIENT ON *.* TO %1", m_account);
}

Result<Rows> MariadbServer::ask(const std::string& query) {
    if (const auto connected = connect(); !connected) return connected.error();
    auto rows = m_connection->ask(query);
    if (!rows && rows.error().code == ErrorCode::unavailable) m_connection.reset();
    return rows;
}

Result<std::string> MariadbServer::ask_value(const std::string& query, std::size_t column) {
    const auto rows = ask(query);
    if (!rows) return rows.error();
    return rows->empty() ? std::string() : text(rows->front(), column);
}

// These tables are a cached copy, which the server refreshes only if it has not been read for a tenth of a second.
Result<Rows> MariadbServer::ask_innodb(const std::string& query) {
    std::this_thread::sleep_until(m_innodb_read + std::chrono::milliseconds(120));
    auto rows = ask(query);
    m_innodb_read = std::chrono::steady_clock::now();
    return rows;
}

Result<bool> MariadbServer::replicates() {
    auto rows = ask(is_mysql() ? "SHOW REPLICA STATUS" : "SHOW ALL SLAVES STATUS");
    if (!rows && m_connection && m_connection->error_number() == ER_PARSE_ERROR) rows = ask("SHOW SLAVE STATUS");  // before MySQL 8.0.22
    if (!rows) return rows.error();
    return !rows->empty();
}

// Every account may read these. MariaDB's counter leaves out replication that has stopped.
Result<bool> MariadbServer::looks_like_replica() {
    const auto value = is_mysql() ? ask_value("SELECT @@read_only") : ask_value("SHOW GLOBAL STATUS LIKE 'Slaves_running'", 1);
    if (!value) return value.error();
    return !value->empty() && *value != "0";
}

Result<std::vector<std::string>> MariadbServer::recover() {
    if (const auto connected = connect(); !connected) return connected.error();
    const auto rows = ask(is_mysql() ? "XA RECOVER CONVERT XID" : "XA RECOVER FORMAT='SQL'");
    // MySQL reports the missing privilege as a fatal error in a branch.
    if (!rows && is_mysql() && m_connection && m_connection->error_number() == ER_XAER_RMERR) {
        m_connection.reset();  // so that the next call has a privilege that was granted meanwhile
        return Error{ErrorCode::permission_denied,
                     msg("a privilege is required to list prepared transactions: GRANT XA_RECOVER_ADMIN ON *.* TO %1", m_account)};
    }
    if (!rows) return rows.error();
    std::vector<std::string> listed;
    listed.reserve(rows->size());
    for (const Row& row : *rows) listed.push_back(is_mysql() ? spelled_xid(row) : text(row, 3));
    return listed;
}

Result<InnodbStatus> MariadbServer::transactions(std::size_t branches) {
    const auto output = ask_value("SHOW ENGINE INNODB STATUS", 2);
    if (!output) return output.error();
    InnodbStatus status = parse_innodb_status(*output);
    if (!status.truncated) return status;
    // The copy in innodb_trx is current if it shows this very query, which it does only for a session that is in a transaction.
    constexpr int attempts = 5;
    for (int attempt = 0; attempt < attempts; ++attempt) {
        const std::string mark = "SELECT " + std::to_string(++m_innodb_reads) + ",";
        if (const auto begun = ask("START TRANSACTION WITH CONSISTENT SNAPSHOT"); !begun) return begun.error();
        const auto rows = ask_innodb(mark +
                                     " trx_id, trx_mysql_thread_id, unix_timestamp() - unix_timestamp(trx_started), trx_rows_modified,"
                                     " trx_rows_locked, if(trx_mysql_thread_id = connection_id(), trx_query, NULL)"
                                     " FROM information_schema.innodb_trx WHERE trx_state <> 'ROLLING BACK'");
        if (m_connection) static_cast<void>(ask("ROLLBACK AND NO CHAIN NO RELEASE"));
        if (!rows) return rows.error();
        if (std::none_of(rows->begin(), rows->end(), [&](const Row& row) { return text(row, 6).starts_with(mark); })) continue;
        status = {.prepared = {}, .row_locks = 0, .truncated = true};
        for (const Row& row : *rows) {
            const InnodbTransaction transaction{number<std::uint64_t>(row, 2), number<std::int64_t>(row, 3), number<std::uint64_t>(row, 4)};
            status.row_locks += number<std::uint64_t>(row, 5);
            if (transaction.connection == 0 || transaction.changed_rows > 0) status.prepared[number<std::uint64_t>(row, 1)] = transaction;
        }
        const auto is_attached = [](const auto& entry) { return entry.second.connection != 0; };
        const auto attached = static_cast<std::size_t>(std::count_if(status.prepared.begin(), status.prepared.end(), is_attached));
        if (status.prepared.size() - attached == branches) std::erase_if(status.prepared, is_attached);  // none of them is prepared
        return status;
    }
    return base::failed_precondition(
        msg("the server does not renew information_schema.innodb_trx, because another program keeps reading it"));
}

Result<std::int64_t> MariadbServer::clock_ms() {
    const auto rows = ask("SELECT timestampdiff(MICROSECOND, '1970-01-01', utc_timestamp(3)) DIV 1000");
    if (!rows) return rows.error();
    return rows->empty() ? 0 : number<std::int64_t>(rows->front(), 0);
}

// Nothing links a branch to its InnoDB transaction, so every branch is only known to be as old as the youngest one. A branch that changed
// nothing has no transaction at all and can be of any age. Once its connection is closed, a branch counts from its first statement.
Result<std::int64_t> MariadbServer::least_age_ms(std::size_t branches) {
    const auto status = transactions(branches);
    if (!status) return status.error();
    if (status->prepared.size() != branches) return 0;
    std::int64_t seconds = std::numeric_limits<std::int32_t>::max();
    std::size_t attached = 0;
    std::string connections = "0";
    for (const auto& [id, transaction] : status->prepared) {
        seconds = std::min(seconds, transaction.seconds);
        if (transaction.connection != 0) ++attached, connections += ", " + std::to_string(transaction.connection);
    }
    if (attached > 0 && seconds > 1) {
        if (status->truncated) return 0;
        // A connection may have worked for a long time and prepared just now, with its last statement.
        const auto idle =
            ask("SELECT count(*), min(time) FROM information_schema.processlist WHERE command = 'Sleep' AND id IN (" + connections + ")");
        if (!idle) return idle.error();
        if (idle->empty() || number<std::size_t>(idle->front(), 0) != attached) return 0;
        seconds = std::min(seconds, number<std::int64_t>(idle->front(), 1));
    }
    if (is_mysql() && seconds > 1) {  // the same for the open connections of detached branches
        const auto idle =
            ask("SELECT @@performance_schema, min(if(t.processlist_command = 'Sleep', t.processlist_time, 0))"
                " FROM performance_schema.events_transactions_current e JOIN performance_schema.threads t ON t.thread_id = e.thread_id"
                " WHERE e.xa_state = 'PREPARED' AND e.state = 'ACTIVE'");
        if (!idle) return idle.error();
        if (idle->empty() || text(idle->front(), 0) != "1") return 0;
        if (idle->front()[1]) seconds = std::min(seconds, number<std::int64_t>(idle->front(), 1));
    }
    return std::max<std::int64_t>(seconds - 1, 0) * 1000;
}

Result<Look> MariadbServer::read_look() {
    const auto listed = recover();
    if (!listed) return listed.error();
    auto replica = m_may_monitor ? replicates() : looks_like_replica();
    if (!replica && replica.error().code == ErrorCode::permission_denied) m_may_monitor = false, replica = looks_like_replica();
    if (!replica) return replica.error();
    const auto age = listed->empty() ? Result<std::int64_t>(0) : least_age_ms(listed->size());
    if (!age && age.error().code == ErrorCode::unavailable) return age.error();
    const auto now = clock_ms();  // last, so that the bound is never too early
    if (!now) return now.error();
    Look look{.replica = *replica, .now_ms = *now, .branches = {}};
    look.branches.reserve(listed->size());
    for (const std::string& xid : *listed) {
        Branch& branch = look.branches.emplace_back();
        branch.listed = xid;
        branch.prepared_by_ms = *now - (age ? *age : 0);
        if (const auto id = xa_of_sql(xid))
            branch.maker = maker_of(*id);
        else
            branch.maker.group = branch.maker.global = xid, branch.maker.alone = true;
    }
    return look;
}

Result<Look> MariadbServer::look() {
    const bool connected = m_connection.has_value();
    auto result = read_look();
    if (!result && connected && !m_connection) result = read_look();  // the server was restarted since the last poll
    return result;
}

std::string MariadbServer::command(const Branch& branch, Resolution resolution) const {
    return "XA " + std::string(word(resolution)) + " " + branch.listed + ";";
}

Settled MariadbServer::ended(const Branch&) {
    return {Settled::End::before,
            {},
            is_mysql() ? msg("it is no longer prepared, and MySQL does not remember how it ended")
                       : msg("it is no longer prepared, and MariaDB does not remember how it ended")};
}

}  // namespace indoubt::databases
