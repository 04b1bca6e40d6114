// SPDX-License-Identifier: GPL-3.0-or-later
// Waits for nodes to finish their transactions while the service holds new payments back (service/payments/bank_gate.h). A drain never
// ends a branch, and a draining bank still votes, so a mistake here costs an abort and no money. The functions block.
#pragma once
#include <chrono>
#include <vector>

#include "cluster/node/node.h"

namespace indoubt::cluster {

// After this time, a gateway has stopped sending payments to a draining node.
inline constexpr std::chrono::milliseconds drain_notice_time{500};
inline constexpr std::chrono::seconds drain_before_stop_max{3};

// Returns when the bank has been idle without an open branch for drain_notice_time. After ten seconds, the error lists the branches.
base::Result<> await_drained(const Node& bank);

// Returns when nothing is open at the nodes, and they have been idle for `quiet`. It does not wait for a node that has made no progress
// for a second, because its transactions are stuck.
void drain_before_stop(const std::vector<Node*>& nodes, std::chrono::milliseconds quiet, std::chrono::steady_clock::time_point deadline);

// Returns when the bank has reached its external accounts, if it has any. They may be on another server than before the drain.
base::Result<> await_accounts(const Node& bank);

}  // namespace indoubt::cluster
