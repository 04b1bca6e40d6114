// SPDX-License-Identifier: GPL-3.0-or-later
// Salvages a damaged log once an operator has accepted the loss. Its readable prefix becomes a new log, and the damaged files stay beside
// it under another name. Nothing is changed before the readable part is on disk. Internal to storage/.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"

namespace indoubt::storage {

// The header and the table definitions have no checksum, so this compares them with those of a new log.
bool has_damaged_schema(const std::string& path);
// Such a log may open, and then stop its node at the first write to the damaged part, so it is salvaged first.
bool is_damaged_beside_its_records(const std::string& path);

// Returns a description of what was kept. If no record can be read, no file is left at the log's path.
// With `until_hlc`, the log is intact, and its later records are dropped.
base::Result<std::string> salvage(const std::string& path, std::optional<std::int64_t> until_hlc = {});

}  // namespace indoubt::storage
