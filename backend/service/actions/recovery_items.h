// SPDX-License-Identifier: GPL-3.0-or-later
// What cannot be proved after a loss or a restore. The list follows from the safeguards in the logs, so it survives a restart.
#pragma once
#include <vector>

#include "rpcs/recovery.h"
#include "service/host/host.h"

namespace indoubt::operators {

struct OpenItem {
    rpcs::RecoveryItem shown;
    NodeId node = {};  // of a bank, a schedule or a payment
};

// Each item lists at most `payments_max` payments.
std::vector<OpenItem> recovery_items(Host& host, std::size_t payments_max);
// Whether a coordinator's unsettled loss is an item even if no payment waits, because no other node has its schedule.
bool must_review_schedule(const events::ClusterShape& shape, NodeId node, const events::Safeguard& loss);
Text recovery_summary(Host& host);  // for the alert; empty if nothing is open

}  // namespace indoubt::operators
