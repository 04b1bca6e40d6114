// SPDX-License-Identifier: GPL-3.0-or-later
// One database connection that carries out the calls of the accounts port. Its functions block, and one thread uses it at a time.
//
// Each branch inserts a row into indoubt_journal. That row exists if and only if the branch has committed, regardless of who ended it.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "accounts/adapter/adapter.h"
#include "accounts/sql/lock_waits.h"
#include "accounts/sql/postings.h"
#include "base/result.h"

namespace indoubt::sql {

using base::Result;

class Session {
  public:
    virtual ~Session() = default;

    // After an error, the outcome is unknown and the session must be closed. UNAVAILABLE means that the connection was lost.
    Result<ports::AccountsAnswer> run(const ports::AccountsCall& call, const adapter::BranchIds& ids);
    virtual Result<LockWaits> lock_waits() = 0;
    virtual std::int64_t number() const = 0;  // as the server lists it
    virtual int socket() const = 0;
    // Whether a prepared branch stays attached. Only this session can then end it, and it can do nothing else, until it is closed.
    virtual bool keeps_branches() const = 0;

  protected:
    virtual Result<Vote> prepare(const std::string& branch, const std::vector<Posting>& postings) = 0;
    virtual Result<events::Outcome> end(const std::string& branch, events::Outcome outcome) = 0;
    virtual Result<std::vector<std::string>> prepared_branches() = 0;
    // Looks up a branch that the server no longer lists as prepared. Returns Outcome::none if it has not ended after all.
    virtual Result<events::Outcome> journal_outcome(const std::string& branch) = 0;
    // Fails on a server that cannot report how a branch ended, such as a replica. Otherwise it updates `unsuitable`.
    virtual Result<> check_server() = 0;

    std::optional<Text> unsuitable;  // why the server's settings rule out new branches; existing ones can still be ended

  private:
    Result<std::vector<ports::AccountsBranch>> recover(const std::vector<base::Xid>& expected, const adapter::BranchIds& ids);
};

// With `install`, they create the tables and procedures that are missing.
Result<std::unique_ptr<Session>> connect_postgres(const adapter::Settings& settings, bool install);
Result<std::unique_ptr<Session>> connect_mysql(const adapter::Settings& settings, bool install);

}  // namespace indoubt::sql
