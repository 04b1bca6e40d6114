// SPDX-License-Identifier: GPL-3.0-or-later
// Earlier versions kept XA decisions in two data directories, the window's and the daemon's. This copies them into the decision record.
#pragma once
#include <filesystem>
#include <memory>
#include <vector>

#include "xa/recovery/recovery.h"

namespace indoubt::recovery {

// Opens the decision record after taking over the default data directories and `directories`, which are only read.
// Every program opens the record through this function. An earlier version may still be running, so the directories are checked again
// before each refresh and resolution. While one cannot be read, snapshots name it in a warning and new decisions are rejected.
base::Result<std::shared_ptr<Recovery>> open_with_takeover(Options options, const std::vector<std::filesystem::path>& directories = {});

}  // namespace indoubt::recovery
