// SPDX-License-Identifier: GPL-3.0-or-later
// What the logs tell of the time before a start, so that whoever connects sees the last stretch as if nothing had happened: the payments
// that have begun among the last so many records, and the accounts as they were before those were booked. For logs that are too long to be
// replayed in full.
#pragma once
#include <unordered_set>
#include <vector>

#include "cluster/node/members.h"

namespace indoubt::cluster {

using Xids = std::unordered_set<base::Xid, base::IdHash>;

// Of the nodes that have begun and do not run yet.
Xids last_payments(const Roster& members, std::size_t records);

// `delivered`: the replayed events of payments at this node. The lines come as balances.
std::vector<events::Event> accounts_before(const RecoveredLog& life, base::NodeId node, const std::vector<events::Event>& delivered);

// The lines as events of no incarnation, which precede all others.
std::vector<events::Event> balance_events(base::NodeId node, const std::vector<events::AccountLine>& lines);

}  // namespace indoubt::cluster
