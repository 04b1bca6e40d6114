// SPDX-License-Identifier: GPL-3.0-or-later
// Prepares etcd for a cluster that is restored from a backup. The original's keys must not be used: the decisions that it has delivered
// since the backup are deleted, so the branches that the backup holds in doubt would be aborted.
#pragma once
#include <set>
#include <utility>
#include <vector>

#include "events/message.h"
#include "net/etcd/settings.h"

namespace indoubt::etcd {

using Incarnations = std::set<std::pair<base::NodeId, base::Incarnation>>;

// Stores these incarnations of coordinators, and those of `commits`, as closed. Their other payments will be aborted. The call blocks,
// needs no state directory and may be repeated. It fails if a host has used the cluster's keys, or if they hold another backup.
base::Result<> seed_restored(const Settings& settings, const Incarnations& closed, const std::vector<events::LogEntry>& commits);

}  // namespace indoubt::etcd
