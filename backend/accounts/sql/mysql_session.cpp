// SPDX-License-Identifier: GPL-3.0-or-later
// Branches as XA transactions of MySQL and MariaDB.
#include <algorithm>
#include <thread>
#include <utility>

#include "accounts/sql/schema.h"
#include "accounts/sql/session.h"
#include "accounts/sql/stored_programs.h"
#include "xa/databases/mariadb_connection.h"

namespace indoubt::sql {

namespace {

using base::ErrorCode;
using databases::MariadbConnection;
using events::Outcome;

// The servers' error numbers.
constexpr unsigned bad_null = 1048, table_exists = 1050, duplicate_key = 1062, no_such_table = 1146, incomplete_rollback = 1196,
                   lock_wait_timeout = 1205, procedure_exists = 1304, unknown_xid = 1397, xa_failure = 1401, xa_rolled_back = 1402,
                   lock_not_free = 3572, check_violated = 3819;

constexpr const char* server_expression = "concat_ws(':', @@hostname, @@port, @@server_id, '')";
constexpr const char* unsafe_tables_query =
    "SELECT t.table_name FROM information_schema.tables t JOIN information_schema.engines e ON e.engine = t.engine "
    "WHERE t.table_schema = database() AND e.transactions <> 'YES'";
constexpr const char* stored_programs_query =
    "SELECT CAST(routine_name AS BINARY), CAST(routine_definition AS BINARY), 0 FROM information_schema.routines "
    "WHERE routine_schema = database() UNION ALL SELECT CAST(event_object_table AS BINARY), CAST(action_statement AS BINARY), 1 "
    "FROM information_schema.triggers WHERE trigger_schema = database()";

// MariaDB's catalog waits for each table that maintenance has locked, and then omits it. Together, those waits would outlast the call.
std::string without_waiting(const std::string& query) { return "/*M! SET STATEMENT lock_wait_timeout = 0 FOR */ " + query; }

class MysqlSession final : public Session {
  public:
    explicit MysqlSession(MariadbConnection connection) : m_connection(std::move(connection)) {}

    Result<> set_up(const adapter::Settings& settings, bool install) {
        m_strict = settings.strict;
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
        const LockHolder locker = tables->empty() ? LockHolder{} : table_locker();
        for (const databases::Row& row : *tables) waits.emplace(databases::number<std::int64_t>(row, 0), locker);
        return waits;
    }

    Result<std::vector<BusySession>> busy_sessions(const adapter::BranchIds& ids) override {
        const auto rows = m_connection.ask("SELECT id, info LIKE '%" + ids.first() +
                                           "%', lower(state) LIKE '%semi-sync%' FROM information_schema.processlist "
                                           "WHERE user = substring_index(user(), '@', 1) AND command <> 'Sleep' AND id <> connection_id()");
        if (!rows) return rows.error();
        std::vector<BusySession> sessions;
        for (const databases::Row& row : *rows)
            sessions.push_back({databases::number<std::int64_t>(row, 0), databases::text(row, 1) == "1", databases::text(row, 2) == "1"});
        return sessions;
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
        if (auto checked = check_replication(); !checked) return checked;
        return check_tables();
    }

    Result<> check_replication() {
        const auto rows = m_connection.ask(
            "SHOW VARIABLES WHERE variable_name = 'wsrep_on' AND value = 'ON' "
            "OR variable_name = 'binlog_format' AND value = 'STATEMENT' AND @@log_bin AND @@sql_log_bin");
        if (!rows) return rows.error();
        for (const databases::Row& row : *rows)
            unsuitable = databases::text(row, 0) == "wsrep_on"
                             ? msg("Galera does not support XA transactions; use a server with ordinary replication")
                             : msg("statement-based logging does not work at READ COMMITTED; set %1", "binlog_format = ROW");
        return base::Ok{};
    }

    // Creation times have whole seconds, so a journal can be told from its replacement only after its second has passed.
    Result<databases::Rows> read_identity() override {
        constexpr int pauses_max = 11;
        for (int pauses = 0;; ++pauses) {
            auto rows = m_connection.ask(without_waiting(identity_query()));
            // A journal that is omitted because it is locked must not look like a replaced one, even if the lock ends meanwhile.
            if (rows && !rows->empty() && !databases::text(rows->front(), 2).contains(':')) {
                if (const auto read = m_connection.ask("SELECT 1 FROM indoubt_journal LIMIT 0"); !read && is_lock_error())
                    return read.error();
                rows = m_connection.ask(identity_query());
            }
            const bool just_created =
                rows && !rows->empty() && databases::text(rows->front(), 2).ends_with(":" + databases::text(rows->front(), 3));
            if (!just_created || !m_expected.empty() || pauses == pauses_max) return rows;
            std::this_thread::sleep_for(std::chrono::milliseconds(100));
        }
    }

    std::string identity_query() const {
        return "SELECT concat(@@hostname, ':', @@port, '/', database()), " + run_expression() +
               ", concat_ws(':', database(), (SELECT unix_timestamp(max(create_time)) FROM information_schema.tables "
               "WHERE table_schema = database() AND table_name = 'indoubt_journal')), unix_timestamp()";
    }

    // The uptime is measured at the start of the statement, like unix_timestamp(), so their difference is constant.
    std::string run_expression() const {
        return std::string("concat_ws('', ") + server_expression + ", (SELECT unix_timestamp() - CAST(variable_value AS SIGNED) FROM " +
               (m_mariadb ? "information_schema" : "performance_schema") + ".global_status WHERE variable_name = 'Uptime'))";
    }

    Result<databases::Rows> read_run() override { return m_connection.ask("SELECT " + run_expression()); }

    // MariaDB does not list the holders of metadata locks, so this is the oldest statement that needs one for a whole table.
    // Without a plugin, the server does not list who holds a table's lock. A statement that locks a table of Indoubt's is the only
    // evidence.
    LockHolder table_locker() override {
        const auto row = first_row(
            "SELECT id, user FROM information_schema.processlist WHERE (db = database() OR locate(database(), info) > 0) AND "
            "lower(info) RLIKE '^[[:space:]]*(/[*].*[*]/[[:space:]]*)?(alter|drop|flush|lock|optimize|rename|repair|truncate|"
            "create[[:space:]]+(unique[[:space:]]+)?index)[[:space:]]' AND "
            "lower(info) RLIKE '[^a-z0-9_]indoubt_(journal|accounts)([^a-z0-9_]|$)' "
            "ORDER BY time DESC LIMIT 1");
        return row ? LockHolder{databases::number<std::int64_t>(*row, 0), databases::text(*row, 1)} : LockHolder{};
    }

    // A restore takes longer than this, so a busier session runs during the restore and finds its required id missing.
    bool may_have_moved(ports::AccountsMethod, std::chrono::nanoseconds idle) const override {
        return idle > std::chrono::milliseconds(50);
    }

    Result<> check_tables() {
        const auto tables = m_connection.ask(without_waiting(unsafe_tables_query));
        if (!tables) return tables.error();
        if (tables->empty()) return base::Ok{};
        const auto programs = m_connection.ask(without_waiting(stored_programs_query));
        if (!programs) return programs.error();
        if (const std::string table = BranchReach(*programs).first_written(*tables); !table.empty())
            unsuitable =
                msg("table %1 has no transactions, so an aborted payment would stay booked; run ALTER TABLE %1 ENGINE = InnoDB", table);
        else if (m_strict && std::ranges::any_of(*programs, [](const databases::Row& row) { return databases::text(row, 1).empty(); }))
            unsuitable = msg(
                "table %1 has no transactions, and this user cannot read whether the procedures change it; run the check as their definer",
                databases::text(tables->front(), 0));
        return base::Ok{};
    }

    // Call it after a rollback. It finds the writes that check_tables() cannot see.
    Result<> note_harm(const std::string& branch) {
        if (m_connection.warnings() == 0) return base::Ok{};
        const auto warnings = m_connection.ask("SHOW WARNINGS");
        if (!warnings) return warnings.error();
        if (std::ranges::any_of(*warnings,
                                [](const databases::Row& row) { return databases::number<unsigned>(row, 1) == incomplete_rollback; }))
            m_harm =
                msg("a procedure has changed a table without transactions, such as MyISAM, for the aborted branch %1; undo that "
                    "change, convert the table to InnoDB and restart this node",
                    branch);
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

    Result<> call_procedure(const Posting& posting) {
        if (posting.check)
            if (const auto saved = m_connection.ask("SAVEPOINT indoubt_check"); !saved) return saved.error();
        const auto called = m_connection.execute(
            posting.credit ? "CALL indoubt_credit(?, ?, ?, ?, ?, ?)" : "CALL indoubt_debit(?, ?, ?, ?, ?, ?)", posting.arguments);
        if (!called) return called.error();
        if (posting.check)
            if (const auto undone = m_connection.ask("ROLLBACK TO indoubt_check"); !undone) return undone.error();
        return base::Ok{};
    }

    // It violates the primary key's NOT NULL if the required id is missing, or a proxy has chosen another server. At READ COMMITTED,
    // reading the id takes no lock.
    Result<std::uint64_t> write_journal(const Work& work) {
        const std::string time = work.postings.empty() ? std::string("'") + never_pruned + "'" : "now()";
        return m_connection.execute(
            std::string("INSERT INTO indoubt_journal (branch, prepared_at) SELECT if(count(*) = ? AND (? = '' OR locate(CAST(") +
                server_expression + " AS BINARY), ?) = 1), ?, NULL), " + time + " FROM indoubt_journal WHERE branch = ?",
            {work.required.empty() ? "0" : "1", m_expected, m_expected, work.id, work.required});
    }

    Result<Vote> post(const Work& work) override {
        if (const auto started = work.prepares ? xa("START", work.id) : m_connection.ask("BEGIN"); !started) return started.error();
        if (const auto noted = write_journal(work); !noted) {
            if (m_connection.error_number() == bad_null) return mismatch();
            if (m_connection.error_number() != duplicate_key || work.prepares) return refuse(work, noted.error(), nullptr);
            return m_connection.ask("ROLLBACK") ? Result<Vote>(Vote{}) : noted.error();
        }
        for (const Posting& posting : work.postings)
            if (const auto posted = call_procedure(posting); !posted) return refuse(work, posted.error(), &posting);
        // A trigger may fire only now and then, and write to a table that this user cannot see.
        if (!work.postings.empty()) {
            for (const char* statement : {"SAVEPOINT indoubt_check", "ROLLBACK TO indoubt_check"})
                if (const auto done = m_connection.ask(statement); !done) return done.error();
            if (const auto noted = note_harm(work.id); !noted) return noted.error();
            if (!m_harm.empty()) return refuse(work, base::failed_precondition(m_harm), nullptr);
        }
        if (!work.prepares) {
            const auto committed = m_connection.ask("COMMIT /* " + work.id + " */");
            return committed ? Result<Vote>(Vote{}) : committed.error();
        }
        for (const char* verb : {"END", "PREPARE"})
            if (const auto done = xa(verb, work.id); !done) return done.error();
        m_attached = !m_detaches;
        return Vote{};
    }

    Result<Vote> refuse(const Work& work, const base::Error& error, const Posting* posting) {
        if (error.code == ErrorCode::unavailable) return error;
        Vote vote = vote_after_error(is_lock_error() ? lock_timeout_state : m_connection.state(), error.message, posting);
        vote.caused_by_data = vote.caused_by_data || m_connection.error_number() == check_violated;
        if (work.prepares) static_cast<void>(xa("END", work.id));  // This fails after a deadlock, but the rollback is still needed.
        if (!(work.prepares ? xa("ROLLBACK", work.id) : m_connection.ask("ROLLBACK")) || !note_harm(work.id)) return error;
        return m_harm.empty() ? vote : Vote{events::Refusal::accounts_error, m_harm};
    }

    bool is_lock_error() const override {
        return m_connection.error_number() == lock_wait_timeout || m_connection.error_number() == lock_not_free;
    }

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
        return Outcome::none;
    }

    Result<Ids> prepared_branches() override {
        const auto rows = m_connection.ask("XA RECOVER");
        if (!rows) return !m_mariadb && m_connection.error_number() == xa_failure ? needs("XA_RECOVER_ADMIN") : rows.error();
        std::vector<std::string> branches;
        for (const databases::Row& row : *rows)  // the format, the lengths of gtrid and bqual, and their bytes
            if (databases::text(row, 0) == "1" && databases::text(row, 2) == "0") branches.push_back(databases::text(row, 3));
        return branches;
    }

    // XA RECOVER lists the branches of the whole server.
    bool lists_only_own_database() const override { return false; }
    Result<bool> is_in_this_database(const std::string& prepared_branch) override {
        const auto outcome = row_outcome(prepared_branch);
        return outcome ? Result<bool>(*outcome == Outcome::none) : outcome.error();
    }

    Result<databases::Rows> journal_rows(const std::string& condition, bool dated) override {
        const std::string time = dated ? ", if(prepared_at < '9000-01-01', floor(unix_timestamp(prepared_at)), 0)" : "";
        auto rows = m_connection.ask("SELECT branch" + time + " FROM indoubt_journal WHERE " + condition + " ORDER BY branch LIMIT " +
                                     std::to_string(adapter::listed_ids_max));
        if (!rows && m_connection.error_number() == no_such_table) return base::data_loss(rows.error().message);
        return rows;
    }

    // With semi-synchronous replication, the row can be visible while an abandoned XA COMMIT still waits for the replica.
    Result<Outcome> journal_outcome(const std::string& branch) override {
        auto outcome = row_outcome(branch);
        if (!outcome || *outcome != Outcome::commit) return outcome;
        const auto committing =
            m_connection.ask("SELECT 1 FROM information_schema.processlist WHERE info LIKE 'XA COMMIT _" + branch + "_'");
        if (!committing) return committing.error();
        return committing->empty() ? Outcome::commit : Outcome::none;
    }

    // The row stays locked until the branch has ended, whether or not the server lists that branch.
    Result<Outcome> row_outcome(const std::string& branch) {
        const auto rows = m_connection.execute(
            std::string("SELECT 1 FROM indoubt_journal WHERE branch = ? ") + (m_mariadb ? "LOCK IN SHARE MODE NOWAIT" : "FOR SHARE NOWAIT"),
            {branch});
        if (rows) return *rows == 0 ? Outcome::abort : Outcome::commit;
        if (!is_lock_error()) return rows.error();
        m_connection.forget_error();  // It is the answer, and must not be taken for a locked table.
        return Outcome::none;
    }

    MariadbConnection m_connection;
    std::int64_t m_number = 0;
    std::string m_user;
    bool m_mariadb = false, m_detaches = false, m_strict = false;
};

}  // namespace

Result<std::unique_ptr<Session>> connect_mysql(const databases::Opening& opening, const adapter::Settings& settings, bool install) {
    std::string password;
    auto connection = MariadbConnection::open(opening, password);
    if (!connection) return connection.error();
    auto session = std::make_unique<MysqlSession>(std::move(*connection));
    if (const auto ready = session->set_up(settings, install); !ready) return ready.error();
    return std::unique_ptr<Session>(std::move(session));
}

}  // namespace indoubt::sql
