// SPDX-License-Identifier: GPL-3.0-or-later
// What an operator can do about a node's log, in one process or on a host, running or stopped.
#pragma once
#include <vector>

#include "storage/backup/findings.h"

namespace indoubt::backup {

// Replaces the node's files with a copy. In a running cluster, the node must be down.
rpcs::Remedy put_back_log(const Site& site, base::NodeId node);
// Continues with the records that the node still has. `lost` are all nodes of the site whose logs are lost, including this one.
rpcs::Remedy accept_lost_log(const Site& site, base::NodeId node, bool keeps_schedule, const std::vector<base::NodeId>& lost);
// The same for a file that is not this node's log, and must be moved away first.
rpcs::Remedy discard_log(const Site& site, base::NodeId node, bool keeps_schedule, const std::vector<base::NodeId>& lost);
// For a host that was restored from another backup than the others.
rpcs::Remedy restore_host_again(const Site& site, const Commands& empty_etcd);
// For a log that starts although it is older than the others.
rpcs::Remedy start_outdated_log(const Site& site, base::NodeId node, bool keeps_schedule);

}  // namespace indoubt::backup
