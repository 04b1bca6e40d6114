// SPDX-License-Identifier: GPL-3.0-or-later
// A data directory that is a copy reports this at each start, so that users do not mistake it for the original cluster. Internal to
// cluster.
#pragma once
#include <filesystem>
#include <string>

#include "base/result.h"

namespace indoubt::cluster {

// Fails with FAILED_PRECONDITION if the directory is a backup or an incomplete restore. Call it before writing anything there.
base::Result<> check_no_backup(const std::filesystem::path& directory);

// One process must not start all nodes on the directory of one host of several, because that holds only some of the logs.
base::Result<> mark_as_host(const std::filesystem::path& directory);
base::Result<> check_no_host(const std::filesystem::path& directory);

// Describes the source and time of a restored directory. Empty if the directory was not restored.
std::string restored_notice(const std::filesystem::path& directory);

}  // namespace indoubt::cluster
