// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the logs that were taken from a restored copy after that was started. The copy has written records that the original does not
// know, perhaps payments, and their later times hide what the log lacks. Such a log is valid only up to the copy's first incarnation.
//
// A cluster that was restored as a whole has such an incarnation too. A log therefore counts as foreign only if the cluster's other logs
// show that it went on without it.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "cluster/node/members.h"
#include "cluster/repair/witnesses.h"

namespace indoubt::cluster {

// For a node that is restarted while the others run. Returns the time of its last valid record, or nothing if all are valid.
std::optional<std::int64_t> foreign_after(Node& opened, const Witnesses& others, const Members& members);
// The same for all logs of a cluster that does not run.
std::map<base::NodeId, std::int64_t> foreign_after(const FoundLogs& logs);

}  // namespace indoubt::cluster
