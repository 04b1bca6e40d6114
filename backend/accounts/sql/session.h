// SPDX-License-Identifier: GPL-3.0-or-later
// One database connection that carries out the calls of the accounts port. Its functions block, and one thread uses it at a time.
//
// Each branch inserts a row into indoubt_journal. That row exists if and only if the branch has committed, regardless of who ended it.
#pragma once
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "accounts/adapter/adapter.h"
#include "accounts/sql/lock_waits.h"
#include "accounts/sql/postings.h"
#include "base/result.h"
#include "xa/databases/rows.h"
#include "xa/databases/server.h"

namespace indoubt::sql {

using base::Result;

// A session of the same database user that is running a statement.
struct BusySession {
    std::int64_t number = 0;
    bool names_branch = false;  // the statement names a branch of this participant
    bool awaits_standby = false;
};

class Session {
  public:
    virtual ~Session() = default;

    // After an error, the outcome is unknown and the session must be closed. UNAVAILABLE means that the connection was lost, and
    // DATA_LOSS that the journal lacks a required id, does not exist, or is not the expected incarnation.
    Result<ports::AccountsAnswer> run(const ports::AccountsCall& call, const adapter::BranchIds& ids);
    // Sends a call that needs only one round trip, and does not wait. It returns false if it has sent nothing. Otherwise call receive()
    // whenever the socket is readable, and run() once the answer is no longer awaited. After a success, run() does not block.
    bool send_ahead(const ports::AccountsCall& call, const adapter::BranchIds& ids);
    using Arrival = databases::Arrival;
    virtual Arrival receive() { return Arrival::failed; }
    bool has_sent_ahead() const { return m_sent_ahead; }
    virtual Result<LockWaits> lock_waits() = 0;
    virtual Result<std::vector<BusySession>> busy_sessions(const adapter::BranchIds& ids) = 0;
    virtual std::int64_t number() const = 0;  // as the server lists it
    virtual int socket() const = 0;
    // Whether a prepared branch stays attached. Only this session can then end it, and it can do nothing else, until it is closed.
    virtual bool keeps_branches() const = 0;
    // Not empty: a procedure has made a change that no rollback undoes, so the procedures must not be called again.
    const Text& harm() const { return m_harm; }
    // After some errors, only a new session picks up corrected settings, privileges and procedures.
    bool is_spent() const { return m_spent; }
    bool is_read_only() const { return m_read_only; }

  protected:
    using Ids = std::vector<std::string>;
    struct Work {
        const std::string& id;
        std::vector<Posting> postings;
        std::string required;  // empty: none
        bool prepares = true;  // false: it commits at once, unless the id is in the journal already
    };
    virtual Result<Vote> post(const Work& work) = 0;
    // The first halves of post() and end(), for a client library that can send without waiting.
    virtual bool send_post(const Work& /*work*/) { return false; }
    virtual bool send_end(const std::string& /*branch*/, events::Outcome /*outcome*/) { return false; }
    // Returns Outcome::none if the server does not list the branch as prepared, or its answer cannot be trusted.
    virtual Result<events::Outcome> end(const std::string& branch, events::Outcome outcome) = 0;
    // Those that may belong to this database.
    virtual Result<Ids> prepared_branches() = 0;
    virtual bool lists_only_own_database() const = 0;
    virtual Result<bool> is_in_this_database(const std::string& prepared_branch) = 0;
    // The first rows that fit this condition, by ascending id. With `dated`, a second column has the Unix time, or 0 for a permanent row.
    virtual Result<databases::Rows> journal_rows(const std::string& condition, bool dated) = 0;
    // Looks up a branch that the server no longer lists as prepared. Returns Outcome::none if it has not ended after all.
    virtual Result<events::Outcome> journal_outcome(const std::string& branch) = 0;
    // Fails on a server that cannot report how a branch ended, such as a replica. Otherwise it updates `unsuitable`.
    virtual Result<> check_server() = 0;
    virtual Result<databases::Rows> read_identity() = 0;  // one row with the texts of ports::AccountsServer
    virtual Result<databases::Rows> read_run() = 0;       // only `run`; no lock on a table delays it
    virtual bool has_versions() const { return false; }
    virtual Result<databases::Rows> journal_versions(const std::string& /*condition*/) { return databases::Rows(); }  // ids and versions
    virtual bool is_lock_error() const = 0;  // of the last statement
    virtual LockHolder table_locker() = 0;   // the session that has locked a whole table, or waits to do so
    // Whether the incarnation may have changed under this connection, without the call's own statements noticing it.
    virtual bool may_have_moved(ports::AccountsMethod method, std::chrono::nanoseconds idle) const = 0;

    std::optional<Text> unsuitable;  // why the server's settings rule out new branches; existing ones can still be ended
    Text m_harm;
    bool m_read_only = false;
    bool m_attached = false;  // to a prepared branch
    std::string m_expected;   // the incarnation that the running call expects; empty: any

    static std::string one_of(const Ids& ids);  // a condition on the journal
    static base::Error mismatch();
    static constexpr const char* never_pruned = "9999-01-01";  // the time of a row without postings

  private:
    using Clock = std::chrono::steady_clock;
    Result<ports::AccountsAnswer> execute(const ports::AccountsCall& call, const adapter::BranchIds& ids);
    Result<ports::AccountsAnswer> answer_while_locked(const ports::AccountsCall& call, const adapter::BranchIds& ids);
    Result<> update_run();
    bool is_check_due(const ports::AccountsCall& call, Clock::time_point now) const;
    bool is_confirmed(const ports::AccountsCall& call, Clock::time_point now);
    Result<> confirm_server(const ports::AccountsCall& call);
    Result<ports::AccountsAnswer> look_up(const ports::AccountsCall& call, const adapter::BranchIds& ids);
    bool is_expected_server() const;
    Result<> identify();
    Result<> require(const Ids& ids);
    Result<events::Outcome> finish(const ports::AccountsCall& call, const std::string& branch);
    Result<std::vector<ports::AccountsBranch>> recover(const ports::AccountsCall& call, const adapter::BranchIds& ids);

    ports::AccountsServerPtr m_server;
    std::string m_run;
    Clock::time_point m_checked = Clock::now(), m_used = m_checked;
    bool m_spent = false, m_sent_ahead = false;
};

// With `install`, they create the tables and procedures that are missing.
Result<std::unique_ptr<Session>> connect_postgres(const databases::Opening& opening, const adapter::Settings& settings, bool install);
Result<std::unique_ptr<Session>> connect_mysql(const databases::Opening& opening, const adapter::Settings& settings, bool install);

}  // namespace indoubt::sql
