// SPDX-License-Identifier: GPL-3.0-or-later
// Salvages a damaged log once an operator has accepted the loss. Its readable prefix becomes a new log, and the damaged files stay beside
// it under another name. Nothing is changed before the readable part is on disk. Internal to storage/.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"

namespace indoubt::storage {

// Finds damage that opening the log does not report as a loss of data. The node would fail with another error, or stop at a later write.
bool has_damaged_structure(const std::string& path);

// Returns a description of what was kept. If no record can be read, no file is left at the log's path.
// With `until_hlc`, the log is intact, and its later records are dropped.
base::Result<std::string> salvage(const std::string& path, std::optional<std::int64_t> until_hlc = {});

}  // namespace indoubt::storage
