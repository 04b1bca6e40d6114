// SPDX-License-Identifier: GPL-3.0-or-later
// The port to external accounts: those that a participant keeps in a user's service or database instead of the built-in ledger.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "events/message.h"

namespace indoubt::ports {

enum class AccountsMethod : std::uint8_t {
    prepare,
    commit,
    abort,
    recover,
    // A service may lack these two.
    book,     // Books legs at once, unless their id is committed already. Without legs it only records the id, permanently.
    look_up,  // Tells which ids are committed.
};

// The server that has answered. A service reveals neither `run` nor `journal`.
struct AccountsServer {
    std::string name;
    std::string run = {};           // differs after a restart or a failover
    std::string journal = {};       // differs after the journal was created again, as by a restore
    std::uint64_t connections = 0;  // how often a service was connected
    bool has_versions = false;      // It can report CommittedBranch::version.

    std::string incarnation() const { return run + journal; }
};
using AccountsServerPtr = std::shared_ptr<const AccountsServer>;

// What a store knows about a committed id.
struct CommittedBranch {
    std::string id;
    std::int64_t prepared_ns = 0;  // 0: unknown
    bool permanent = false;        // It is known never to be pruned.
    events::PaymentPtr payment = nullptr;
    std::string version = {};  // A physical copy of the server keeps it. Any other way of writing the id again changes it.
};

struct AccountsCall {
    AccountsMethod method = AccountsMethod::recover;
    base::Xid xid = {};                    // empty for recover
    events::PaymentPtr payment = nullptr;  // prepare and book: `legs` are those of this participant
    std::vector<base::Xid> expected = {};  // recover: the node believes that these branches are prepared
    // abort: the node no longer remembers this branch, or never logged it. If the log on disk shows that it committed, the accounts have
    // lost a commit, and the shell sends Commit instead.
    bool orphan = false;
    events::Outcome compensates = events::Outcome::none;  // book: the decision that the damaged branch `xid` is brought into line with

    // The shell fills in the rest (cluster/node/guarded_accounts.h).
    std::vector<std::string> required = {};  // Unless all these ids are committed, the call fails with `mismatch` and does nothing.
    std::string id = {};                     // book: its id. look_up without `ids`: asks for the first own ids that sort after this one.
    std::vector<std::string> ids = {};       // look_up
    bool describes = false;                  // look_up with `ids`: asks for `described`
    // At any other incarnation, the call fails with `mismatch` and does nothing. Commit and Abort need only the same `run`.
    AccountsServerPtr server = nullptr;
    bool versions = false;  // look_up with `ids`: asks for `described`, with only their versions
};

struct AccountsBranch {
    base::Xid xid;
    events::Outcome outcome = events::Outcome::none;  // none: it is prepared
    friend auto operator<=>(const AccountsBranch&, const AccountsBranch&) = default;
};

struct AccountsAnswer {
    AccountsMethod method = AccountsMethod::recover;
    base::Xid xid = {};
    // An error, a timeout or an invalid reply, described by `text`. The call may have taken effect, or may still take effect later.
    bool failed = false;
    events::Refusal refusal = events::Refusal::none;  // prepare and book: none is a YES. After a NO, nothing has changed.
    events::Outcome outcome = events::Outcome::none;  // commit and abort: how the branch really ended
    Text text = {};
    // recover: every prepared branch of this participant, and optionally those expected branches that have ended
    std::vector<AccountsBranch> branches = {};
    std::vector<std::string> committed = {};      // look_up
    std::vector<CommittedBranch> described = {};  // look_up; a service may omit them
    AccountsServerPtr server = nullptr;           // look_up and recover
    // These explain a failure.
    bool mismatch = false;     // The store lacks a required id, has no journal, or is another incarnation.
    bool unsupported = false;  // The service does not implement the method.
    bool denied = false;       // The service, or a proxy before it, does not permit the method.
    bool behind = false;       // recover: the store may have lost commits, so no branch may begin, but `branches` is valid.
    bool locked = false;       // Another session has locked the journal. `server` has only `run`.
};

// Says why a Prepare has not been answered yet.
struct AccountsWait {
    base::Xid xid;
    Text text;
    std::string account = {};  // if known
    base::Xid blocker = {};    // if the lock belongs to another payment of this cluster
    bool foreign = false;      // the lock is known to belong to something else
};

class Accounts {
  public:
    virtual ~Accounts() = default;
    // Never blocks. Each call gets exactly one answer within a bounded time, as an input of the driver. A node has at most one call under
    // way for each branch, and one Recover. It never repeats a Prepare.
    virtual void call(AccountsCall call) = 0;
};

}  // namespace indoubt::ports
