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

// Describes the source and time of a restored directory. Empty if the directory was not restored.
std::string restored_notice(const std::filesystem::path& directory);

}  // namespace indoubt::cluster
