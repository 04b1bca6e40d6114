// SPDX-License-Identifier: GPL-3.0-or-later
// Branches as prepared transactions of PostgreSQL. Prepare, Commit and Abort take one round trip each.
#include <algorithm>

#include "accounts/sql/schema.h"
#include "accounts/sql/session.h"
#include "xa/databases/postgres_connection.h"

namespace indoubt::sql {

namespace {

using databases::PostgresConnection;
using events::Outcome;

class PostgresSession final : public Session {
  public:
    explicit PostgresSession(PostgresConnection connection) : m_connection(std::move(connection)) {}

    Result<> set_up(const adapter::Settings& settings, bool install) {
        const auto set = m_connection.pipeline(
            {{"SELECT set_config('lock_timeout', $1, false), set_config('statement_timeout', $2, false), "
              "set_config('client_encoding', 'UTF8', false), set_config('default_transaction_isolation', 'read committed', false), "
              "CASE current_setting('synchronous_commit') WHEN 'off' THEN set_config('synchronous_commit', 'on', false) END",
              {std::to_string(std::max<std::int64_t>(1, settings.lock_timeout_ms)), std::to_string(settings.call_timeout_ms)}}});
        if (!set) return set.error();
        if (auto checked = check_server(); !checked || !install) return checked;
        return create_missing();
    }

    std::int64_t number() const override { return m_connection.session(); }
    int socket() const override { return m_connection.socket(); }
    bool keeps_branches() const override { return false; }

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

  private:
    Result<> check_server() override {
        const auto rows =
            m_connection.pipeline({{"SELECT pg_is_in_recovery(), current_setting('max_prepared_transactions'), "
                                    "current_setting('fsync'), current_setting('default_transaction_read_only')"}});
        if (!rows) return rows.error();
        const databases::Row row = rows->empty() ? databases::Row() : rows->front();
        if (databases::text(row, 0) != "f")
            return base::failed_precondition(msg("the PostgreSQL server is a standby; connect to the primary"));
        unsuitable.reset();
        if (databases::text(row, 1) == "0")
            unsuitable = msg("prepared transactions are disabled; set max_prepared_transactions to 200 or more and restart PostgreSQL");
        else if (databases::text(row, 2) != "on")
            unsuitable = msg("the database could lose payments in a crash; set %1", "fsync = on");
        else if (databases::text(row, 3) != "off")
            unsuitable = msg("the database is read-only; connect to the primary or turn off %1", "default_transaction_read_only");
        return base::Ok{};
    }

    Result<> create_missing() {
        constexpr auto engine = databases::Engine::postgresql;
        // Other connections may be doing the same. A new transaction after the lock sees what they have created.
        const auto locked = m_connection.command("SET LOCAL lock_timeout = 0; SELECT pg_advisory_lock(hashtext('indoubt schema'))");
        if (!locked) return locked.error();
        const auto existing = m_connection.pipeline({{"BEGIN"}, {existing_objects_query(engine)}});
        if (!existing) return existing.error();
        for (const SchemaObject& object : missing_objects(engine, *existing))
            if (const auto created = m_connection.command(object.definition); !created) return object.creation_failed(created.error());
        const auto committed = m_connection.command("COMMIT; SELECT pg_advisory_unlock_all()");
        return committed ? Result<>(base::Ok{}) : committed.error();
    }

    Result<> define_statements() {
        static constexpr std::pair<const char*, const char*> statements[] = {
            {"begin", "BEGIN"},
            {"journal", "INSERT INTO indoubt_journal (branch) VALUES ($1)"},
            {"debit", "CALL indoubt_debit($1, $2, $3, $4, $5, $6)"},
            {"credit", "CALL indoubt_credit($1, $2, $3, $4, $5, $6)"},
        };
        for (; m_defined < std::size(statements); ++m_defined)
            if (auto defined = m_connection.define(statements[m_defined].first, statements[m_defined].second); !defined) return defined;
        return base::Ok{};
    }

    Result<Vote> prepare(const std::string& branch, const std::vector<Posting>& postings) override {
        if (const auto defined = define_statements(); !defined) return refuse(defined.error(), nullptr);
        std::vector<PostgresConnection::Statement> statements{{"begin", {}, true}, {"journal", {branch}, true}};
        std::vector<const Posting*> origins(statements.size());
        for (const Posting& posting : postings) {
            if (posting.check) statements.push_back({"SAVEPOINT indoubt_check"});
            statements.push_back({posting.credit ? "credit" : "debit", posting.arguments, true});
            if (posting.check) statements.push_back({"ROLLBACK TO indoubt_check"});
            origins.resize(statements.size(), &posting);
        }
        // After an error the pipeline skips this statement, which would otherwise report success for a rollback.
        statements.push_back({"PREPARE TRANSACTION '" + branch + "'"});
        const auto done = m_connection.pipeline(statements);
        if (done) return Vote{};
        if (m_connection.completed() < origins.size()) return refuse(done.error(), origins[m_connection.completed()]);
        if (m_connection.state() != "53200") return refuse(done.error(), nullptr);
        return refuse({done.error().code, msg("%1; increase max_prepared_transactions", done.error().message)}, nullptr);
    }

    Result<Vote> refuse(const base::Error& error, const Posting* posting) {
        if (error.code == base::ErrorCode::unavailable) return error;
        Vote vote = vote_after_error(m_connection.state(), error.message, posting);
        if (!m_connection.command("ROLLBACK")) return error;
        return vote;
    }

    Result<Outcome> end(const std::string& branch, Outcome outcome) override {
        const auto done = m_connection.command((outcome == Outcome::commit ? "COMMIT PREPARED '" : "ROLLBACK PREPARED '") + branch + "'");
        if (done) return outcome;
        // A branch that another session is ending is reported as busy. It becomes unknown only after its changes are visible.
        if (m_connection.state() != "42704") return done.error();
        return journal_outcome(branch);
    }

    Result<std::vector<std::string>> prepared_branches() override {
        const auto rows = m_connection.pipeline({{"SELECT gid FROM pg_prepared_xacts WHERE gid LIKE 'indoubt-%'"}});
        if (!rows) return rows.error();
        std::vector<std::string> branches;
        for (const databases::Row& row : *rows) branches.push_back(databases::text(row, 0));
        return branches;
    }

    Result<Outcome> journal_outcome(const std::string& branch) override {
        // With row_security off, a policy that could hide the row causes an error.
        const auto rows = m_connection.pipeline(
            {{"SELECT set_config('row_security', 'off', true)"}, {"SELECT 1 FROM indoubt_journal WHERE branch = $1", {branch}}});
        if (!rows) return rows.error();
        return rows->empty() ? Outcome::abort : Outcome::commit;
    }

    PostgresConnection m_connection;
    std::size_t m_defined = 0;
};

}  // namespace

Result<std::unique_ptr<Session>> connect_postgres(const adapter::Settings& settings, bool install) {
    std::string password;
    auto connection = PostgresConnection::open({settings.address, static_cast<int>(settings.call_timeout_ms)}, {}, password);
    if (!connection) return connection.error();
    auto session = std::make_unique<PostgresSession>(std::move(*connection));
    if (const auto ready = session->set_up(settings, install); !ready) return ready.error();
    return std::unique_ptr<Session>(std::move(session));
}

}  // namespace indoubt::sql
