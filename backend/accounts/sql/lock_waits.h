// SPDX-License-Identifier: GPL-3.0-or-later
// Explains why a Prepare waits, from the server's list of lock waits.
#pragma once
#include <map>
#include <string>

#include "accounts/adapter/adapter.h"

namespace indoubt::sql {

struct LockHolder {
    std::int64_t session = 0;  // 0: a prepared transaction, or unknown
    std::string user = {};
    bool prepared = false;
    std::string branch = {};  // Only PostgreSQL names a prepared transaction.

    Text text() const;
};
using LockWaits = std::map<std::int64_t, LockHolder>;  // by the waiting session

// What the adapter knows about its own branches.
struct OwnBranches {
    std::map<std::int64_t, base::Xid> by_session;
    const std::map<base::Xid, events::PaymentPtr>& prepared;
};

// The first account in lock order that both payments use. Empty if there is none.
std::string shared_account(const events::Payment& waiting, const events::Payment& holding);

// `waits` must contain `session`.
ports::AccountsWait explain_wait(const ports::AccountsCall& call, std::int64_t session, const LockWaits& waits, const OwnBranches& own,
                                 const adapter::BranchIds& ids);

}  // namespace indoubt::sql
