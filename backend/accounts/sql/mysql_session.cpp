// SPDX-License-Identifier: GPL-3.0-or-later
// Branches as XA transactions of MySQL and MariaDB.
#include <algorithm>
#include <utility>

#include "accounts/sql/schema.h"
#include "accounts/sql/session.h"
#include "xa/databases/mariadb_connection.h"

namespace indoubt::sql {

namespace {

using base::ErrorCode;
using databases::MariadbConnection;
using events::Outcome;

// The servers' error numbers.
constexpr unsigned table_exists = 1050, lock_wait_timeout = 1205, procedure_exists = 1304, unknown_xid = 1397, xa_failure = 1401,
                   xa_rolled_back = 1402, lock_not_free = 3572;

class MysqlSession final : public Session {
  public:
    explicit MysqlSession(MariadbConnection connection) : m_connection(std::move(connection)) {}

    Result<> set_up(const adapter::Settings& settings, bool install) {
        // wait_timeout makes the server release a branch if this host disappears. The pool closes idle connections sooner.
        const std::string seconds = std::to_string(std::max<std::int64_t>(1, (settings.lock_timeout_ms + 999) / 1000));
        const auto set = m_connection.ask(
            "SET NAMES utf8mb4, autocommit = 1, wait_timeout = 60, sql_select_limit = 18446744073709551615, "
            "sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION', innodb_lock_wait_timeout = " +
            seconds + ", lock_wait_timeout = " + seconds);
        if (!set) return set.error();
        // This level takes no gap locks, which would make unrelated payments wait for a prepared branch.
        if (const auto level = m_connection.ask("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED"); !level) return level.error();
        const auto about = first_row("SELECT connection_id(), version(), database(), current_user()");
        if (!about) return about.error();
        m_number = databases::number<std::int64_t>(*about, 0);
        m_mariadb = databases::text(*about, 1).find("MariaDB") != std::string::npos;
        m_user = databases::text(*about, 3);
        if (databases::text(*about, 2).empty())
            return base::failed_precondition(msg("the address names no database; expected a URI such as mysql://USER@HOST:3306/DATABASE"));
        // Older servers lose prepared branches when the connection closes (MariaDB), or in a crash (MySQL).
        const auto recent = first_row(m_mariadb ? "SELECT 0 /*M!100502 + 1 */" : "SELECT 0 /*!80030 + 1, @@xa_detach_on_prepare */");
        if (!recent) return recent.error();
        if (databases::text(*recent, 0) != "1")
            return base::failed_precondition(
                msg("MySQL 8.0.30 or MariaDB 10.5.2 or later is required, but the server has version %1", databases::text(*about, 1)));
        m_detaches = databases::text(*recent, 1) == "1";
        if (auto checked = check_server(); !checked || !install) return checked;
        return create_missing();
    }

    std::int64_t number() const override { return m_number; }
    int socket() const override { return m_connection.socket(); }
    bool keeps_branches() const override { return !m_detaches; }

    Result<LockWaits> lock_waits() override {
        const std::string pairs = m_mariadb ? "requesting_trx_id waiter, blocking_trx_id holder FROM information_schema.innodb_lock_waits"
                                            : "requesting_engine_transaction_id waiter, blocking_engine_transaction_id holder "
                                              "FROM performance_schema.data_lock_waits";
        const auto rows = m_connection.ask(
            "SELECT w.trx_mysql_thread_id, h.trx_mysql_thread_id, p.user FROM (SELECT " + pairs +
            ") pairs "
            "JOIN information_schema.innodb_trx w ON w.trx_id = waiter JOIN information_schema.innodb_trx h ON h.trx_id = holder "
            "LEFT JOIN information_schema.processlist p ON p.id = h.trx_mysql_thread_id ORDER BY h.trx_state = 'LOCK WAIT'");
        if (!rows) return rows.error();
        LockWaits waits;
        for (const databases::Row& row : *rows) {
            const auto holder = databases::number<std::int64_t>(row, 1);
            waits.emplace(databases::number<std::int64_t>(row, 0), LockHolder{holder, databases::text(row, 2), holder == 0});
        }
        const auto tables = m_connection.ask("SELECT id FROM information_schema.processlist WHERE state LIKE 'Waiting for%lock'");
        if (!tables) return tables.error();
        for (const databases::Row& row : *tables) waits.emplace(databases::number<std::int64_t>(row, 0), LockHolder{});
        return waits;
    }

  private:
    Result<databases::Row> first_row(const std::string& query) {
        const auto rows = m_connection.ask(query);
        if (!rows) return rows.error();
        return rows->empty() ? databases::Row() : rows->front();
    }

    base::Error needs(const char* privilege) const {
        return {ErrorCode::permission_denied, msg("database user %1 needs the global privilege %2", m_user, privilege)};
    }

    Result<> check_server() override {
        const auto row = first_row(std::string("SELECT @@read_only, @@innodb_flush_log_at_trx_commit IN (1, 3), ") +
                                   (m_mariadb ? "1, @@gtid_slave_pos = ''" : "@@sync_binlog = 1 OR NOT @@log_bin, 0"));
        if (!row) return row.error();
        if (databases::text(*row, 0) != "0" && databases::text(*row, 0) != "OFF")
            return base::failed_precondition(msg("the database is read-only; connect to the primary or turn off %1", "read_only"));
        const auto sources = m_connection.ask(m_mariadb ? "SHOW ALL SLAVES STATUS" : "SHOW REPLICA STATUS");
        const bool never_replicated = databases::text(*row, 3) == "1";
        if (!sources && sources.error().code != ErrorCode::permission_denied) return sources.error();
        if (!sources && !never_replicated) return needs(m_mariadb ? "REPLICA MONITOR" : "REPLICATION CLIENT");
        if (sources && !sources->empty())
            return base::failed_precondition(
                msg("the database server is a replica; connect to the primary, or run RESET REPLICA ALL if it has been promoted"));
        unsuitable.reset();
        if (databases::text(*row, 1) != "1")
            unsuitable = msg("the database could lose payments in a crash; set %1", "innodb_flush_log_at_trx_commit = 1");
        else if (databases::text(*row, 2) != "1")
            unsuitable = msg("the database could lose payments in a crash; set %1", "sync_binlog = 1");
        return base::Ok{};
    }

    Result<> create_missing() {
        const auto engine = m_mariadb ? databases::Engine::mariadb : databases::Engine::mysql;
        // Other connections may be doing the same. If the lock is not granted, the errors below tell what exists.
        if (const auto locked = m_connection.ask("DO get_lock('indoubt schema', 10)"); !locked) return locked.error();
        const auto existing = m_connection.ask(existing_objects_query(engine));
        if (!existing) return existing.error();
        for (const SchemaObject& object : missing_objects(engine, *existing)) {
            const auto created = m_connection.ask(object.definition);
            if (!created && m_connection.error_number() != table_exists && m_connection.error_number() != procedure_exists)
                return object.creation_failed(created.error());
        }
        const auto released = m_connection.ask("DO release_lock('indoubt schema')");
        return released ? Result<>(base::Ok{}) : released.error();
    }

    Result<databases::Rows> xa(const std::string& verb, const std::string& branch) {
        return m_connection.ask("XA " + verb + " '" + branch + "'");
    }

    Result<> post(const Posting& posting) {
        if (posting.check)
            if (const auto saved = m_connection.ask("SAVEPOINT indoubt_check"); !saved) return saved.error();
        const auto called = m_connection.execute(
            posting.credit ? "CALL indoubt_credit(?, ?, ?, ?, ?, ?)" : "CALL indoubt_debit(?, ?, ?, ?, ?, ?)", posting.arguments);
        if (!called) return called.error();
        if (posting.check)
            if (const auto undone = m_connection.ask("ROLLBACK TO indoubt_check"); !undone) return undone.error();
        return base::Ok{};
    }

    Result<Vote> prepare(const std::string& branch, const std::vector<Posting>& postings) override {
        if (const auto started = xa("START", branch); !started) return started.error();
        if (const auto noted = m_connection.execute("INSERT INTO indoubt_journal (branch) VALUES (?)", {branch}); !noted)
            return refuse(branch, noted.error(), nullptr);
        for (const Posting& posting : postings)
            if (const auto posted = post(posting); !posted) return refuse(branch, posted.error(), &posting);
        for (const char* verb : {"END", "PREPARE"})
            if (const auto done = xa(verb, branch); !done) return done.error();
        m_attached = !m_detaches;
        return Vote{};
    }

    Result<Vote> refuse(const std::string& branch, const base::Error& error, const Posting* posting) {
        if (error.code == ErrorCode::unavailable) return error;
        Vote vote = vote_after_error(is_lock_error() ? lock_timeout_state : m_connection.state(), error.message, posting);
        static_cast<void>(xa("END", branch));  // This fails after a deadlock, but the rollback is still needed.
        if (!xa("ROLLBACK", branch)) return error;
        return vote;
    }

    bool is_lock_error() const { return m_connection.error_number() == lock_wait_timeout || m_connection.error_number() == lock_not_free; }

    Result<Outcome> end(const std::string& branch, Outcome outcome) override {
        // For a branch of another connection, MariaDB can answer OK and do nothing. It also lets a replica end it.
        const bool reliable = std::exchange(m_attached, false) || m_detaches;
        if (!reliable)
            if (const auto checked = check_server(); !checked) return checked.error();
        const auto done = xa(outcome == Outcome::commit ? "COMMIT" : "ROLLBACK", branch);
        if (done && reliable) return outcome;
        if (!done && m_connection.error_number() != unknown_xid && m_connection.error_number() != xa_rolled_back) return done.error();
        if (reliable)
            if (const auto checked = check_server(); !checked) return checked.error();
        auto found = journal_outcome(branch);
        if (!found || *found != Outcome::none) return found;
        return base::failed_precondition(
            msg("another database connection still holds branch %1; if this persists, end that connection or restart the database server",
                branch));
    }

    Result<std::vector<std::string>> prepared_branches() override {
        const auto rows = m_connection.ask("XA RECOVER");
        if (!rows) return !m_mariadb && m_connection.error_number() == xa_failure ? needs("XA_RECOVER_ADMIN") : rows.error();
        std::vector<std::string> branches;
        for (const databases::Row& row : *rows)  // the format, the lengths of gtrid and bqual, and their bytes
            if (databases::text(row, 0) == "1" && databases::text(row, 2) == "0") branches.push_back(databases::text(row, 3));
        return branches;
    }

    // The row stays locked until the branch has ended, whether or not the server lists that branch.
    Result<Outcome> journal_outcome(const std::string& branch) override {
        const auto rows = m_connection.execute(
            std::string("SELECT 1 FROM indoubt_journal WHERE branch = ? ") + (m_mariadb ? "LOCK IN SHARE MODE NOWAIT" : "FOR SHARE NOWAIT"),
            {branch});
        if (rows) return *rows == 0 ? Outcome::abort : Outcome::commit;
        if (is_lock_error()) return Outcome::none;
        return rows.error();
    }

    MariadbConnection m_connection;
    std::int64_t m_number = 0;
    std::string m_user;
    bool m_mariadb = false, m_detaches = false, m_attached = false;
};

}  // namespace

Result<std::unique_ptr<Session>> connect_mysql(const adapter::Settings& settings, bool install) {
    std::string password;
    auto connection = MariadbConnection::open({settings.address, static_cast<int>(settings.call_timeout_ms)}, password);
    if (!connection) return connection.error();
    auto session = std::make_unique<MysqlSession>(std::move(*connection));
    if (const auto ready = session->set_up(settings, install); !ready) return ready.error();
    return std::unique_ptr<Session>(std::move(session));
}

}  // namespace indoubt::sql
