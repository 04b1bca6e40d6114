// SPDX-License-Identifier: GPL-3.0-or-later
// What one database server holds prepared, from one look at it to the next. A value without threads or servers, so that tests can play
// every order of events.
#pragma once
#include <chrono>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/ids.h"
#include "xa/databases/server.h"

namespace indoubt::cluster {

// What one transaction has there: as a rule one branch, and several where an application uses the server more than once.
struct HeldBranches {
    std::vector<databases::Branch> branches;          // as the server lists them
    std::vector<databases::Branch> hidden = {};       // said to be settled, and not: they are listed again after the server's next restart
    std::chrono::steady_clock::time_point seen = {};  // first
    bool stands = false;                              // in the node's log
    bool begun = false;                               // a branch has ended, or may have: the server was asked to resolve it
    bool known_end = false;                           // how one of them has ended is known
    bool against = false;                             // a branch has ended against the decision
    bool unclear = false;                             // a branch is gone, and nobody knows how it ended...
    bool reported_unclear = false;                    // ...which was said to a person who then gave an order
    std::string identity = {};                        // of the server that held it at the last look
    std::string reported_locks = {};                  // of its locks, the last time...
    std::chrono::steady_clock::time_point reported_at = {};  // ...and when

    bool over() const { return branches.empty() && hidden.empty() && !unclear; }
};
using HeldByXid = std::map<base::Xid, HeldBranches>;

struct GoneBranch {
    base::Xid xid;
    databases::Branch branch;
    std::string identity;  // of the server that had it
};

// Takes in what the server lists now. Returns what it no longer lists of transactions that stand in the node's log; whoever asks how those
// ended puts them back if nobody can tell yet. Transactions that never stood there are forgotten: their managers have settled them.
std::vector<GoneBranch> take_listed(HeldByXid& held, HeldByXid listed);

// What a node's log keeps, to ask the server later how the branches ended: also after a restart of this program.
std::string branches_as_bytes(const HeldBranches& held);
void branches_from_bytes(std::string_view bytes, HeldBranches& held);

}  // namespace indoubt::cluster
