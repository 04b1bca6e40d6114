// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/mariadb_server.h"

#include <mysqld_error.h>

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

#include "base/text.h"
#include "xa/databases/query_values.h"

namespace indoubt::databases {

namespace {

using base::Error;
using base::ErrorCode;

// What information_schema tells of InnoDB's transactions and locks is a copy. It is made anew only if nobody has read it for a tenth of a
// second.
constexpr auto innodb_copy_age = std::chrono::milliseconds(120);

constexpr auto between_phases = std::chrono::milliseconds(300);
constexpr auto log_is_written = std::chrono::milliseconds(1'300);  // each second, as long as nobody has changed that
constexpr auto before_lasts = std::chrono::milliseconds(500);

constexpr std::string_view replicas_query = "SHOW ALL SLAVES STATUS";
// Everybody may read this; it does not count replication that has stopped.
constexpr std::string_view running_replicas_query =
    "SELECT variable_value FROM information_schema.global_status WHERE variable_name = 'SLAVES_RUNNING' AND variable_value <> '0'";
bool replicates(const Rows& answer) { return !answer.empty(); }

bool lists(const Rows& recovered, const Branch& branch) {
    return std::any_of(recovered.begin(), recovered.end(), [&](const Row& row) { return text(row, 3) == branch.listed; });
}

std::set<std::string> ids_of(const Rows& recovered) {
    std::set<std::string> ids;
    for (const Row& row : recovered) ids.insert(text(row, 3));
    return ids;
}

std::size_t count_gone(const std::set<std::string>& before, const std::set<std::string>& now) {
    return static_cast<std::size_t>(std::count_if(before.begin(), before.end(), [&](const auto& id) { return !now.contains(id); }));
}

// Connections with a prepared transaction, from the output of SHOW ENGINE INNODB STATUS.
std::set<std::string> holders_in(const std::string& status) {
    constexpr std::string_view begins = "---TRANSACTION ", thread = "MariaDB thread id ";
    std::set<std::string> found;
    for (std::size_t at = status.find(begins); at != std::string::npos;) {
        const std::size_t next = status.find(begins, at + begins.size());
        const std::string_view block = std::string_view(status).substr(at, next == std::string::npos ? next : next - at);
        if (const std::size_t id = block.find(thread); block.find("(PREPARED)") != std::string_view::npos && id != std::string_view::npos) {
            const std::string_view rest = block.substr(id + thread.size());
            found.emplace(rest.substr(0, rest.find_first_not_of("0123456789")));
        }
        at = next;
    }
    return found;
}

}  // namespace

Result<std::unique_ptr<Server>> MariadbServer::open(const Opening& opening) {
    std::unique_ptr<MariadbServer> server(new MariadbServer(opening));
    if (const auto connected = server->connect(); !connected) return connected.error();
    const std::string version = server->m_connection->version();
    if (version.find("MariaDB") == std::string::npos)
        return base::failed_precondition(msg("MySQL %1 is not supported; Indoubt supports PostgreSQL and MariaDB", version));
    server->m_about = {Engine::mariadb, version.substr(0, version.find('-')), {}, {}};
    server->read_about();
    if (const auto rights = server->detached(); !rights && rights.error().code == ErrorCode::permission_denied)
        server->m_about.warnings.push_back(server->needs_process());
    return std::unique_ptr<Server>(std::move(server));
}

void MariadbServer::read_about() {
    // server_uid is made of the network card's address and the port, which two containers can have in common.
    const auto facts = m_connection->ask("SELECT concat_ws(' ', @@server_uid, @@hostname, @@server_id), current_user()");
    if (!facts || facts->empty()) return;
    m_about.identity = m_about.running = text(facts->front(), 0);
    const std::string& account = text(facts->front(), 1);
    const std::size_t host = account.rfind('@');
    m_account = "'" + account.substr(0, host) + "'@'" + (host == std::string::npos ? "%" : account.substr(host + 1)) + "'";
}

Text MariadbServer::needs_process() const {
    return msg("the PROCESS privilege is required to verify that the server executes the statement: GRANT PROCESS ON *.* TO %1", m_account);
}

Result<> MariadbServer::connect() {
    if (m_connection) return base::Ok{};
    auto opened = MariadbConnection::open(m_opening, m_password);
    if (!opened) return opened.error();
    // With a global autocommit=0 the first query would start a transaction, inside which XA COMMIT is rejected.
    if (const auto set = opened->ask("SET autocommit = 1"); !set) return set.error();
    m_connection.emplace(std::move(*opened));
    read_about();  // each time: another server may answer at this address by now
    return base::Ok{};
}

Result<Rows> MariadbServer::ask(const std::string& query) {
    if (const auto connected = connect(); !connected) return connected.error();
    auto rows = m_connection->ask(query);
    if (!rows && rows.error().code == ErrorCode::unavailable) m_connection.reset();
    return rows;
}

// One question to the server: what is prepared there, and whether it is a replica, whose branches belong to its primary.
Result<std::vector<Rows>> MariadbServer::ask_look() {
    if (const auto connected = connect(); !connected) return connected.error();
    const std::string block =
        "BEGIN NOT ATOMIC " + std::string(m_may_monitor ? replicas_query : running_replicas_query) + "; XA RECOVER FORMAT='SQL'; END";
    auto answers = m_connection->ask_block(block);
    if (!answers && answers.error().code == ErrorCode::permission_denied && m_may_monitor) {
        m_may_monitor = false;
        return ask_look();
    }
    if (!answers && answers.error().code == ErrorCode::unavailable) m_connection.reset();
    if (answers && answers->size() != 2) return base::failed_precondition(msg("unexpected response from the server"));
    return answers;
}

Result<Look> MariadbServer::look() {
    const bool connected = m_connection.has_value();
    auto answers = ask_look();
    if (!answers && connected && !m_connection) answers = ask_look();  // the server was restarted since the last look
    if (!answers) return answers.error();
    Look look;
    look.replica = replicates(answers->front());
    for (const Row& row : answers->back()) {
        const auto id = xa_of_sql(text(row, 3));
        Branch& branch = look.branches.emplace_back();
        branch.listed = text(row, 3);
        if (id)
            branch.maker = maker_of(*id);
        else
            branch.maker.group = branch.maker.global = branch.listed, branch.maker.alone = true;
    }
    return look;
}

Result<bool> MariadbServer::replica() {
    auto rows = ask(std::string(replicas_query));
    if (rows || rows.error().code != ErrorCode::permission_denied) return rows ? Result<bool>(replicates(*rows)) : rows.error();
    rows = ask(std::string(running_replicas_query));
    if (!rows || replicates(*rows)) return rows ? Result<bool>(true) : rows.error();
    // Replication that has stopped is not counted there. A server that has never had any has applied nothing of another one.
    rows = ask("SELECT @@gtid_slave_pos");
    if (!rows) return rows.error();
    if (rows->empty() || text(rows->front(), 0).empty()) return false;
    return Error{
        ErrorCode::permission_denied,
        msg("this server has been a replica, and a privilege is required to check whether it still is: GRANT REPLICA MONITOR ON *.* TO %1",
            m_account)};
}

Result<Rows> MariadbServer::ask_innodb(const std::string& query) {
    std::this_thread::sleep_until(m_innodb_read + innodb_copy_age);
    auto rows = ask(query);
    m_innodb_read = std::chrono::steady_clock::now();
    return rows;
}

Result<std::set<std::string>> MariadbServer::detached() {
    const auto rows =
        ask_innodb("SELECT trx_id FROM information_schema.innodb_trx WHERE trx_mysql_thread_id = 0 AND trx_state <> 'ROLLING BACK'");
    if (!rows) return rows.error();
    std::set<std::string> ids;
    for (const Row& row : *rows) ids.insert(text(row, 0));
    return ids;
}

Result<Held> MariadbServer::held(const Branch&) {
    Held held;
    const auto detached_ones = detached();
    if (!detached_ones) {
        if (detached_ones.error().code != ErrorCode::permission_denied) return detached_ones.error();
        held.known = false;
        held.missing.push_back(msg("GRANT PROCESS ON *.* TO %1 would show which sessions are waiting for prepared branches", m_account));
        return held;
    }
    // An application that hangs between its two phases still has its connection, and everybody waits for that one.
    const auto attached_ones = holders();
    if (!attached_ones) return attached_ones.error();
    std::string blockers = "0";
    for (const std::string& id : *attached_ones) blockers += ", " + id;
    // Nothing leads from a branch to its transaction, so these wait for some branch of the server: for this one if it is the only one.
    const auto waiters = ask_innodb(
        "SELECT r.trx_mysql_thread_id, p.user, left(r.trx_query, 500), timestampdiff(SECOND, r.trx_wait_started, now()) * 1000, "
        "l.lock_table"
        " FROM information_schema.innodb_lock_waits w JOIN information_schema.innodb_trx r ON r.trx_id = w.requesting_trx_id"
        " JOIN information_schema.innodb_trx b ON b.trx_id = w.blocking_trx_id LEFT JOIN information_schema.innodb_locks l ON l.lock_id = "
        "w.requested_lock_id"
        " LEFT JOIN information_schema.processlist p ON p.id = r.trx_mysql_thread_id WHERE b.trx_mysql_thread_id IN (" +
        blockers + ") ORDER BY r.trx_wait_started");
    if (!waiters) return waiters.error();
    std::set<std::string> tables;
    for (const Row& row : *waiters) {
        held.waiters.push_back({text(row, 0), text(row, 1), without_values(text(row, 2), Engine::mariadb), number<std::int64_t>(row, 3)});
        if (!text(row, 4).empty()) tables.insert(text(row, 4));
    }
    for (const std::string& table : tables) held.tables.push_back({table, {}, {}});
    if (detached_ones->size() + attached_ones->size() > 1)
        held.missing.emplace_back(msg("MariaDB does not report locks per branch, so this covers all prepared branches on the server"));
    const auto sessions =
        ask("SELECT user, substring_index(host, ':', 1), count(*) FROM information_schema.processlist WHERE id <> connection_id() AND user"
            " NOT IN ('system user', 'event_scheduler', 'unauthenticated user') GROUP BY 1, 2 ORDER BY 3 DESC, 1 LIMIT 5");
    if (!sessions) return sessions.error();
    for (const Row& row : *sessions) held.connected.push_back({text(row, 0), {}, text(row, 1), number<std::uint64_t>(row, 2)});
    return held;
}

std::string MariadbServer::command(const Branch& branch, Resolution resolution) const {
    return "XA " + std::string(word(resolution)) + " " + branch.listed + ";";
}

Settled MariadbServer::ended(const Branch&) {
    return {Settled::End::before, {}, msg("it is no longer prepared, and MariaDB does not remember how it ended")};
}

Result<std::set<std::string>> MariadbServer::holders() {
    const auto status = ask("SHOW ENGINE INNODB STATUS");
    if (!status) return status.error();
    return holders_in(status->empty() ? std::string() : text(status->front(), 2));
}

// An idle connection that still has a prepared branch, in words; empty: none. One that had it for a moment only is an application's between
// its two phases.
Result<Text> MariadbServer::holding_connection() {
    const auto first = holders();
    if (!first || first->empty()) return first ? Result<Text>(Text()) : first.error();
    std::this_thread::sleep_for(between_phases);
    const auto second = holders();
    if (!second) return second.error();
    for (const std::string& id : *second) {
        if (!first->contains(id)) continue;
        const auto idle = ask("SELECT user, host FROM information_schema.processlist WHERE command = 'Sleep' AND id = " + id);
        if (!idle) return idle.error();
        if (!idle->empty())
            return msg(
                "connection %1 (%2 at %3) is still open and holds a prepared branch, possibly this one, so its application may still "
                "resolve it. If the application has given up, end the connection with KILL %1. The branch stays prepared",
                id, text(idle->front(), 0), text(idle->front(), 1));
    }
    return Text();
}

Result<MariadbServer::Before> MariadbServer::look_before(const Branch& branch) {
    if (!xa_of_sql(branch.listed)) return base::failed_precondition(msg("cannot parse its XID: %1", branch.listed));
    m_connection.reset();  // a failover may have put another server behind an old connection
    const std::string listed_by = m_about.identity;
    const auto is_replica = replica();
    if (!is_replica) return is_replica.error();
    if (m_about.identity != listed_by) return base::failed_precondition(msg("a different server now responds at this address"));
    if (*is_replica)
        return base::failed_precondition(msg("this server is a replica: resolve the branch on its primary, otherwise replication stops"));
    const auto recovered = ask("XA RECOVER FORMAT='SQL'");
    if (!recovered) return recovered.error();
    if (!lists(*recovered, branch)) return Before{.gone = true};
    auto before = detached();
    if (!before) return before.error().code == ErrorCode::permission_denied ? base::failed_precondition(needs_process()) : before.error();
    if (before->size() < recovered->size()) {
        const auto holder = holding_connection();
        if (!holder) return holder.error();
        if (!holder->empty()) return base::failed_precondition(*holder);
        before = detached();  // its connection was about to end
        if (!before) return before.error();
    }
    const auto holding = before->size() < recovered->size() ? holders() : Result<std::set<std::string>>(std::set<std::string>{});
    if (!holding) return holding.error();
    return Before{.detached = std::move(*before),
                  .listed = ids_of(*recovered),
                  .holders = *holding,
                  .branch = branch.listed,
                  .at = std::chrono::steady_clock::now()};
}

std::optional<Text> MariadbServer::refuses(const Branch& branch) {
    auto before = look_before(branch);
    m_before.reset();
    if (!before) return before.error().message;
    m_before = std::move(*before);
    return std::nullopt;
}

Settled MariadbServer::settle(const Branch& branch, Resolution resolution) {
    using End = Settled::End;
    const auto id = xa_of_sql(branch.listed);
    const auto known = std::exchange(m_before, std::nullopt);
    const bool fresh =
        known && known->branch == branch.listed && m_connection && std::chrono::steady_clock::now() - known->at < before_lasts;
    const auto before = fresh ? Result<Before>(*known) : look_before(branch);
    if (!before || !id) return {End::refused, {}, before ? Text() : before.error().message};
    if (before->gone) return ended(branch);
    const auto session = ask("SELECT connection_id()");
    if (!session || session->empty()) return {End::refused, {}, msg("the connection was lost before anything was sent")};

    const auto answer = m_connection->ask("XA " + std::string(word(resolution)) + " " + sql_of(*id));
    const unsigned error = m_connection->error_number();
    if (answer) return after(branch, resolution, *before);
    if (answer.error().code == ErrorCode::unavailable) {
        m_connection.reset();
        return read_back(branch, answer.error().message, text(session->front(), 0));
    }
    if (error == ER_XA_RBROLLBACK) return {End::done, resolution, msg("the branch had made no changes, and the server has discarded it")};
    if (error != ER_XAER_NOTA) return {End::refused, {}, answer.error().message};
    // The same answer for an id that is gone, and for one whose connection is still open.
    const auto now = ask("XA RECOVER FORMAT='SQL'");
    if (now && !lists(*now, branch))
        return {End::before, {}, msg("another session has resolved it, and MariaDB does not record the outcome")};
    return {End::refused, {}, msg("the connection that prepared it is still open, so its application may still resolve it")};
}

// The server has said OK. It has done something only if a transaction has ended; and that may have been another one, which somebody settled
// at the same time: then more branches have left the list than transactions have ended.
Settled MariadbServer::after(const Branch& branch, Resolution resolution, const Before& before) {
    using End = Settled::End;
    constexpr int looks = 3;  // the two lists are not of the same moment
    for (int look = 1;; ++look) {
        const auto now = detached();
        const auto recovered = now ? ask("XA RECOVER FORMAT='SQL'") : Result<Rows>(now.error());
        if (!recovered)
            return {End::unknown,
                    {},
                    msg("the server returned OK, but the end of the transaction could not be verified: %1", recovered.error().message)};
        if (lists(*recovered, branch)) return {End::refused, {}, msg("the server returned OK, but the branch is still prepared")};
        const std::size_t ended = count_gone(before.detached, *now), left = count_gone(before.listed, ids_of(*recovered));
        if (ended == 0) break;
        // Of those that still had their connection, some have been settled by it, and some have only lost it.
        const auto holding = before.holders.empty() ? Result<std::set<std::string>>(std::set<std::string>{}) : holders();
        const std::size_t by_holders = holding ? count_gone(before.holders, *holding) : 0,
                          detached_since = count_gone(*now, before.detached);
        if (left <= ended + by_holders - std::min(by_holders, detached_since))
            return once_on_disk({End::done, resolution, msg("the server returned OK, and the transaction has finished")});
        if (look == looks)
            return {End::unknown,
                    {},
                    msg("the server returned OK, but fewer transactions finished than branches disappeared; this branch may reappear as "
                        "prepared after the next server restart")};
    }
    return {End::hidden,
            {},
            msg("the server returned OK but did nothing, because the connection that prepared the branch was reset. The branch keeps its "
                "locks and will reappear as prepared after the next server restart. End that connection or restart the server, then "
                "resolve the branch")};
}

// InnoDB says OK to a rollback, and under some settings to a commit, before its log is on disk: a crash would prepare the branch again. The
// log is written every second in any case, and at once for whoever may ask for it.
Settled MariadbServer::once_on_disk(Settled settled) {
    const auto place = [this](const char* name) -> Result<std::optional<std::uint64_t>> {
        const auto rows = ask(std::string("SHOW GLOBAL STATUS LIKE '") + name + "'");
        if (!rows) return rows.error();
        return rows->empty() ? std::nullopt : std::optional(number<std::uint64_t>(rows->front(), 1));
    };
    Settled lost{
        Settled::End::unknown,
        {},
        msg("the server returned OK, but the connection was lost before the result was durable; the branch may reappear as prepared")};
    const auto made = place("Innodb_lsn_current");
    if (!made) return lost;
    if (m_may_flush) {
        const auto flushed = ask("FLUSH NO_WRITE_TO_BINLOG ENGINE LOGS");
        if (!flushed && flushed.error().code == ErrorCode::unavailable) return lost;
        m_may_flush = flushed.ok();
    }
    bool sure = m_may_flush;
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(5);
    while (*made) {  // servers before 10.6 do not tell
        const auto written = place("Innodb_lsn_flushed");
        if (!written) return lost;
        sure = sure || *written;
        if (!*written || **written >= **made) break;
        if (std::chrono::steady_clock::now() > until)
            return {Settled::End::unknown,
                    {},
                    msg("the server returned OK but does not flush its log; after a crash the branch would reappear as prepared")};
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    if (!sure) std::this_thread::sleep_for(log_is_written);
    return settled;
}

Settled MariadbServer::read_back(const Branch& branch, const Text& lost, const std::string& session) {
    using End = Settled::End;
    const auto recovered = ask("XA RECOVER FORMAT='SQL'");
    if (!recovered) return {End::unknown, {}, msg("the response was lost (%1), and the server could not be queried again", lost)};
    if (!lists(*recovered, branch))
        return {End::unknown,
                {},
                msg("the response was lost (%1). The branch is no longer prepared, and MariaDB does not record the outcome; check the data",
                    lost)};
    const auto running = ask("SELECT 1 FROM information_schema.processlist WHERE id = " + session);
    if (running && running->empty()) return {End::refused, {}, msg("it is still prepared: %1", lost)};
    return {End::unknown, {}, msg("the response was lost (%1), and the statement may still be running", lost)};
}

}  // namespace indoubt::databases
