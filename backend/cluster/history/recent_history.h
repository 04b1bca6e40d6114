// SPDX-License-Identifier: GPL-3.0-or-later
// Restores recent history from logs that are too long to replay in full, so that clients see it after a restart. It consists of the
// payments that began within a given number of final records, and the account balances before those payments were posted.
#pragma once
#include <unordered_set>
#include <vector>

#include "cluster/node/members.h"

namespace indoubt::cluster {

using Xids = std::unordered_set<base::Xid, base::IdHash>;

// Uses the nodes that have started but are not running yet.
Xids last_payments(const Roster& members, std::size_t records);

// `delivered`: the replayed events of payments at this node. The lines come as balances.
std::vector<events::Event> accounts_before(const RecoveredLog& life, base::NodeId node, const std::vector<events::Event>& delivered);

// The lines as events of no incarnation, which precede all others.
std::vector<events::Event> balance_events(base::NodeId node, const std::vector<events::AccountLine>& lines);

}  // namespace indoubt::cluster
