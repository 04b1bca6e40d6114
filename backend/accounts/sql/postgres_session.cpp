// SPDX-License-Identifier: GPL-3.0-or-later
// Branches as prepared transactions of PostgreSQL. Without a pooler, Prepare, Commit and Abort take one round trip each.
#include <algorithm>
#include <array>

#include "accounts/sql/postgres_tables.h"
#include "accounts/sql/schema.h"
#include "accounts/sql/session.h"
#include "xa/databases/postgres_connection.h"

namespace indoubt::sql {

namespace {

using databases::PostgresConnection;
using events::Outcome;

constexpr const char* begin_statement = "BEGIN ISOLATION LEVEL READ COMMITTED";
enum class Named : std::uint8_t { begin, journal, debit, credit };

constexpr const char* run_expression = "extract(epoch FROM pg_postmaster_start_time())::text";
constexpr const char* journal_expression =
    "concat(current_database(), ':', coalesce(pg_relation_filenode(to_regclass('indoubt_journal')), "
    "to_regclass('indoubt_journal')::oid))";
std::string is_incarnation(const std::string& parameter) {
    return parameter + "::text IN ('', " + run_expression + " || " + journal_expression + ")";
}

const auto& named_statements() {
    // The insert violates the primary key's NOT NULL at another incarnation, or if the required id is missing.
    static const std::array<std::pair<std::string, std::string>, 4> statements{{
        {"begin", begin_statement},
        {"journal", "INSERT INTO indoubt_journal (branch, prepared_at) VALUES (CASE WHEN " + is_incarnation("$4") +
                        " AND ($2 = '' OR EXISTS (SELECT FROM indoubt_journal WHERE branch = $2)) THEN $1 END, "
                        "coalesce(nullif($3, '')::timestamptz, now()))"},
        {"debit", "CALL indoubt_debit($1, $2, $3, $4, $5, $6)"},
        {"credit", "CALL indoubt_credit($1, $2, $3, $4, $5, $6)"},
    }};
    return statements;
}

constexpr std::string_view not_null_violation = "23502", unique_violation = "23505", undefined_table = "42P01", undefined_object = "42704",
                           out_of_memory = "53200", division_by_zero = "22012";

class PostgresSession final : public Session {
  public:
    explicit PostgresSession(PostgresConnection connection) : m_connection(std::move(connection)) {}

    Result<> set_up(const adapter::Settings& settings, bool install) {
        m_strict = settings.strict;
        m_lock_timeout = std::to_string(std::max<std::int64_t>(1, settings.lock_timeout_ms));
        // A pooler reports a process id of its own. It tracks the encoding for each client.
        const auto server = m_connection.pipeline({{"SELECT pg_backend_pid(), set_config('client_encoding', 'UTF8', false)"}});
        if (!server) return server.error();
        m_pooled = server->empty() || databases::number<std::int64_t>(server->front(), 0) != m_connection.session();
        // Behind a pooler, the next transaction may belong to another client, so nothing may stay in the session.
        const std::string scope = m_pooled ? ", true)" : ", false)";
        m_settings = "SELECT set_config('lock_timeout', '" + m_lock_timeout + "'" + scope + ", set_config('statement_timeout', '" +
                     std::to_string(settings.call_timeout_ms) + "'" + scope + ", set_config('client_min_messages', 'warning'" + scope +
                     ", CASE WHEN current_setting('synchronous_commit') IN ('off', 'local') THEN set_config('synchronous_commit', 'on'" +
                     scope + " END";
        if (!m_pooled)
            if (const auto set = m_connection.pipeline({{m_settings}}); !set) return set.error();
        if (auto checked = check_server(); !checked || !install) return checked;
        return create_missing();
    }

    std::int64_t number() const override { return m_connection.session(); }
    int socket() const override { return m_connection.socket(); }
    bool keeps_branches() const override { return false; }
    Arrival receive() override { return m_connection.receive(); }

    Result<LockWaits> lock_waits() override {
        // pg_blocking_pids() gives 0 for a prepared transaction. Its locks, including those of its savepoints, share one virtual id.
        const auto rows = m_connection.pipeline({{R"(WITH locks AS MATERIALIZED (SELECT * FROM pg_locks)
SELECT w.pid, b.pid, a.usename, (SELECT min(p.gid) FROM locks held JOIN locks own USING (virtualtransaction)
    JOIN pg_prepared_xacts p ON p.transaction = own.transactionid
    WHERE held.transactionid = w.transactionid AND held.pid IS NULL AND own.pid IS NULL)
FROM locks w CROSS JOIN LATERAL (SELECT (pg_blocking_pids(w.pid))[1] AS pid OFFSET 0) b LEFT JOIN pg_stat_activity a ON a.pid = b.pid
WHERE NOT w.granted AND b.pid IS NOT NULL)"}});
        if (!rows) return rows.error();
        LockWaits waits;
        for (const databases::Row& row : *rows) {
            const auto holder = databases::number<std::int64_t>(row, 1);
            waits[databases::number<std::int64_t>(row, 0)] = {holder, databases::text(row, 2), holder == 0, databases::text(row, 3)};
        }
        return waits;
    }

    Result<std::vector<BusySession>> busy_sessions(const adapter::BranchIds& ids) override {
        const auto rows =
            m_connection.pipeline({{"SELECT pid, strpos(query, $1) > 0, wait_event = 'SyncRep' FROM pg_stat_activity "
                                    "WHERE usename = session_user AND state = 'active'",
                                    {ids.first()}}});
        if (!rows) return rows.error();
        std::vector<BusySession> sessions;
        for (const databases::Row& row : *rows)
            sessions.push_back({databases::number<std::int64_t>(row, 0), databases::text(row, 1) == "t", databases::text(row, 2) == "t"});
        return sessions;
    }

  private:
    using Statements = std::vector<PostgresConnection::Statement>;

    Result<> check_server() override {
        const auto rows = m_connection.pipeline(
            {{"SELECT pg_is_in_recovery(), current_setting('max_prepared_transactions'), "
              "current_setting('fsync'), current_setting('default_transaction_read_only'), "
              "current_setting('synchronous_standby_names') <> '', current_setting('synchronous_commit') IN ('off', 'local'), "
              "current_setting('client_min_messages') = 'error'"}});
        if (!rows) return rows.error();
        const databases::Row row = rows->empty() ? databases::Row() : rows->front();
        if (databases::text(row, 0) != "f")
            return base::failed_precondition(msg("the PostgreSQL server is a standby; connect to the primary"));
        const auto tables = inspect_tables(m_connection, m_strict);
        if (!tables) return tables.error();
        m_has_unlogged = tables->has_unlogged;
        unsuitable = tables->problem;
        m_read_only = databases::text(row, 3) != "off";
        if (databases::text(row, 1) == "0")
            unsuitable = msg("prepared transactions are disabled; set max_prepared_transactions to 200 or more and restart PostgreSQL");
        else if (databases::text(row, 2) != "on")
            unsuitable = msg("the database could lose payments in a crash; set %1", "fsync = on");
        else if (m_read_only)
            unsuitable = msg("the database is read-only; connect to the primary or turn off %1", "default_transaction_read_only");
        else if (databases::text(row, 4) == "t" && databases::text(row, 5) == "t")  // COMMIT PREPARED cannot have settings of its own.
            unsuitable =
                msg("behind a pooler, a commit might not reach the synchronous standby; set %1 for this user", "synchronous_commit = on");
        else if (databases::text(row, 4) == "t" && databases::text(row, 6) == "t")
            unsuitable = msg("behind a pooler, a commit might not reach the synchronous standby; set %1 for this user",
                             "client_min_messages = warning");
        return base::Ok{};
    }

    Result<databases::Rows> read_identity() override {
        return m_connection.pipeline({{std::string("SELECT concat(coalesce(host(inet_server_addr()), 'localhost'), ':', "
                                                   "current_setting('port'), '/', current_database()), ") +
                                       run_expression + ", " + journal_expression}});
    }

    Result<databases::Rows> read_run() override { return m_connection.pipeline({{std::string("SELECT ") + run_expression}}); }

    // Replication, a restart and a restore from a base backup keep a row's transaction and position. A replayed dump does not.
    bool has_versions() const override { return true; }
    Result<databases::Rows> journal_versions(const std::string& condition) override {
        return read_at_expected_server(
            "SELECT branch, concat_ws(':', (SELECT system_identifier FROM pg_control_system()), xmin, ctid) FROM indoubt_journal WHERE " +
            condition);
    }

    bool is_lock_error() const override { return m_connection.state() == lock_timeout_state; }

    LockHolder table_locker() override {
        const auto rows = m_connection.pipeline(
            {{"SELECT pid, usename FROM pg_locks l JOIN pg_stat_activity USING (pid) WHERE relation = to_regclass('indoubt_journal') "
              "AND datname = current_database() AND mode = 'AccessExclusiveLock' ORDER BY granted DESC LIMIT 1"}});
        if (!rows || rows->empty()) return {};
        return {databases::number<std::int64_t>(rows->front(), 0), databases::text(rows->front(), 1)};
    }

    // COMMIT PREPARED cannot share a transaction with a check.
    bool may_have_moved(ports::AccountsMethod method, std::chrono::nanoseconds) const override {
        return m_pooled && (method == ports::AccountsMethod::commit || method == ports::AccountsMethod::abort);
    }

    // A pooler can send each transaction to another server, so the check and the query share one. With row_security off, a policy that
    // could hide a row causes an error.
    Result<databases::Rows> read_at_expected_server(const std::string& query) {
        auto rows = m_connection.pipeline({{"SELECT set_config('row_security', 'off', true), set_config('lock_timeout', $2, true), 1 / (" +
                                                is_incarnation("$1") + ")::int",
                                            {m_expected, m_lock_timeout}},
                                           {query}});
        if (!rows && m_connection.state() == division_by_zero) return mismatch();
        if (!rows && m_connection.state() == undefined_table) return base::data_loss(rows.error().message);
        return rows;
    }

    Result<> create_missing() {
        constexpr auto engine = databases::Engine::postgresql;
        // Other connections may be doing the same. The query after the lock sees what they have created.
        const auto existing = m_connection.pipeline({{begin_statement},
                                                     {"SET LOCAL lock_timeout = 0"},
                                                     {"SELECT pg_advisory_xact_lock(hashtext('indoubt schema'))"},
                                                     {existing_objects_query(engine)}});
        if (!existing) return existing.error();
        for (const SchemaObject& object : missing_objects(engine, *existing))
            if (const auto created = m_connection.command(object.definition); !created) return object.creation_failed(created.error());
        const auto committed = m_connection.command("COMMIT");
        return committed ? Result<>(base::Ok{}) : committed.error();
    }

    Result<> define_statements(bool with_procedures) {
        const std::size_t needed = m_pooled ? 0 : with_procedures ? named_statements().size() : static_cast<std::size_t>(Named::debit);
        for (; m_defined < needed; ++m_defined)
            if (auto defined = m_connection.define(named_statements().at(m_defined).first, named_statements().at(m_defined).second);
                !defined)
                return defined;
        return base::Ok{};
    }

    PostgresConnection::Statement named(Named which, std::vector<std::string> values = {}) const {
        const auto& [name, text] = named_statements().at(static_cast<std::size_t>(which));
        return {m_pooled ? text : name, std::move(values), !m_pooled};
    }

    Statements begin() const {
        Statements statements{named(Named::begin)};
        if (m_pooled) statements.push_back({m_settings});
        return statements;
    }

    // A change that has not reached the synchronous standby is visible, but a failover would lose it.
    Result<> replicated() {
        if (!m_connection.skipped_replication()) return base::Ok{};
        return base::failed_precondition(msg("the wait for the synchronous standby was cancelled"));
    }

    // An earlier wait for the standby may have been cancelled. A transaction that writes and commits waits for everything before it.
    Result<> await_standby(const std::string& branch) {
        const auto standbys = m_connection.pipeline({{"SELECT 1 WHERE current_setting('synchronous_standby_names') <> ''"}});
        if (!standbys || standbys->empty()) return standbys ? Result<>(base::Ok{}) : standbys.error();
        const auto done = m_connection.pipeline({{begin_statement},
                                                 {"SAVEPOINT indoubt_wait"},
                                                 {"INSERT INTO indoubt_journal (branch) VALUES ($1 || '-' || pg_backend_pid())", {branch}},
                                                 {"ROLLBACK TO indoubt_wait"},
                                                 {"COMMIT /* " + branch + " */"}});
        return done ? replicated() : done.error();
    }

    struct Script {
        Statements statements;
        std::size_t journal = 0;              // the statement that inserts the journal's row
        std::vector<const Posting*> origins;  // of the statements up to the last posting's
    };

    Script script_of(const Work& work) const {
        Statements statements = begin();
        const std::size_t journal = statements.size();
        statements.push_back(named(Named::journal, {work.id, work.required, work.postings.empty() ? never_pruned : "", m_expected}));
        std::vector<const Posting*> origins(statements.size());
        for (const Posting& posting : work.postings) {
            if (posting.check) statements.push_back({"SAVEPOINT indoubt_check"});
            statements.push_back(named(posting.credit ? Named::credit : Named::debit, posting.arguments));
            if (posting.check) statements.push_back({"ROLLBACK TO indoubt_check"});
            origins.resize(statements.size(), &posting);
        }
        if (m_has_unlogged) statements.push_back({unlogged_write_check});
        // After an error the pipeline skips this statement, which would otherwise report success for a rollback.
        statements.push_back({work.prepares ? "PREPARE TRANSACTION '" + work.id + "'" : "COMMIT /* " + work.id + " */"});
        return {std::move(statements), journal, std::move(origins)};
    }

    bool send_post(const Work& work) override {
        if (!m_pooled && m_defined < named_statements().size()) return false;
        m_connection.send_ahead(script_of(work).statements);
        return true;
    }

    static std::string ending(const std::string& branch, Outcome outcome) {
        return (outcome == Outcome::commit ? "COMMIT PREPARED '" : "ROLLBACK PREPARED '") + branch + "'";
    }

    bool send_end(const std::string& branch, Outcome outcome) override {
        m_connection.send_ahead(ending(branch, outcome));
        return true;
    }

    Result<Vote> post(const Work& work) override {
        if (const auto defined = define_statements(!work.postings.empty()); !defined) return refuse(defined.error(), nullptr);
        const auto [statements, journal, origins] = script_of(work);
        const auto done = m_connection.pipeline(statements);
        if (done) return vote_yes(replicated());
        const std::size_t failed = m_connection.completed();
        if (failed == journal && m_connection.state() == not_null_violation) return mismatch();
        if (failed == journal && m_connection.state() == unique_violation && !work.prepares)
            return m_connection.command("ROLLBACK") ? vote_yes(await_standby(work.id)) : done.error();
        if (failed < origins.size()) return refuse(done.error(), origins[failed]);
        if (m_connection.state() == unlogged_write_state)
            return refuse({done.error().code, unlogged_text(done.error().message.english())}, nullptr);
        if (m_connection.state() != out_of_memory) return refuse(done.error(), nullptr);
        return refuse({done.error().code, msg("%1; increase max_prepared_transactions", done.error().message)}, nullptr);
    }

    static Result<Vote> vote_yes(const Result<>& durable) { return durable ? Result<Vote>(Vote{}) : durable.error(); }

    Result<Vote> refuse(const base::Error& error, const Posting* posting) {
        if (error.code == base::ErrorCode::unavailable) return error;
        Vote vote = vote_after_error(m_connection.state(), error.message, posting);
        if (!m_connection.command("ROLLBACK")) return error;
        return vote;
    }

    Result<Outcome> end(const std::string& branch, Outcome outcome) override {
        const auto done = m_connection.command(ending(branch, outcome));
        if (const auto durable = replicated(); !durable) return durable.error();
        if (done) return outcome;
        // A branch that another session is ending is reported as busy. It becomes unknown only after its changes are visible.
        return m_connection.state() == undefined_object ? Result<Outcome>(Outcome::none) : done.error();
    }

    Result<Ids> prepared_branches() override {
        const auto rows =
            read_at_expected_server("SELECT gid FROM pg_prepared_xacts WHERE gid LIKE 'indoubt-%' AND database = current_database()");
        if (!rows) return rows.error();
        Ids ids;
        for (const databases::Row& row : *rows) ids.push_back(databases::text(row, 0));
        return ids;
    }
    bool lists_only_own_database() const override { return true; }
    Result<bool> is_in_this_database(const std::string&) override { return true; }

    Result<databases::Rows> journal_rows(const std::string& condition, bool dated) override {
        const std::string time =
            dated ? ", CASE WHEN prepared_at < '9000-01-01' THEN floor(extract(epoch FROM prepared_at)) ELSE 0 END" : "";
        return read_at_expected_server("SELECT branch" + time + " FROM indoubt_journal WHERE " + condition + " ORDER BY branch LIMIT " +
                                       std::to_string(adapter::listed_ids_max));
    }

    Result<Outcome> journal_outcome(const std::string& branch) override {
        const auto prepared = m_pooled ? prepared_branches() : Ids();  // The attempt to end it may have reached another server.
        if (!prepared) return prepared.error();
        if (std::ranges::count(*prepared, branch) > 0) return Outcome::none;
        const auto found = journal_rows(one_of({branch}), false);
        if (!found) return found.error();
        if (found->empty()) return Outcome::abort;
        const auto durable = await_standby(branch);
        return durable ? Result<Outcome>(Outcome::commit) : durable.error();
    }

    PostgresConnection m_connection;
    std::size_t m_defined = 0;
    bool m_pooled = false, m_strict = false, m_has_unlogged = false;
    std::string m_lock_timeout;
    std::string m_settings;  // a statement
};

}  // namespace

Result<std::unique_ptr<Session>> connect_postgres(const databases::Opening& opening, const adapter::Settings& settings, bool install) {
    std::string password;
    auto connection = PostgresConnection::open(opening, {}, password);
    if (!connection) return connection.error();
    auto session = std::make_unique<PostgresSession>(std::move(*connection));
    if (const auto ready = session->set_up(settings, install); !ready) return ready.error();
    return std::unique_ptr<Session>(std::move(session));
}

}  // namespace indoubt::sql
