// SPDX-License-Identifier: GPL-3.0-or-later
// A data directory that is a copy of another one says so at each start: two clusters that both believe to be the original would both be
// believed by people. Internal to cluster.
#pragma once
#include <filesystem>
#include <string>

#include "base/result.h"

namespace indoubt::cluster {

// A backup is no data directory, and one that was not restored to its end is none yet: FAILED_PRECONDITION, before a byte is written there.
base::Result<> check_no_backup(const std::filesystem::path& directory);

// Of a restored directory, from when and of what it is a copy; empty: it is none.
std::string restored_notice(const std::filesystem::path& directory);

}  // namespace indoubt::cluster
