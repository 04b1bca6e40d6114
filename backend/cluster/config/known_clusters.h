// SPDX-License-Identifier: GPL-3.0-or-later
// An empty data directory looks like a first start, also if its volume is only not mounted. So the directories of production clusters
// are noted elsewhere: in `indoubt/clusters` below XDG_STATE_HOME, which defaults to ~/.local/state.
#pragma once
#include <filesystem>

#include "base/result.h"
#include "events/record.h"

namespace indoubt::cluster {

base::Result<> remember_cluster(const std::filesystem::path& data, const events::ClusterShape& shape);
// Fails if the directory has no log, but was that of a production cluster. Call it before writing anything there.
base::Result<> check_no_known_cluster_is_missing(const std::filesystem::path& data);

}  // namespace indoubt::cluster
