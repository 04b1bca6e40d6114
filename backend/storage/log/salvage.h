// SPDX-License-Identifier: GPL-3.0-or-later
// Salvages a damaged log once an operator has accepted the loss. Its readable prefix becomes a new log, and the damaged files stay beside
// it under another name. Nothing is changed before the readable part is on disk. Internal to storage/.
#pragma once
#include <string>

#include "base/result.h"

namespace indoubt::storage {

// Returns a description of what was kept. If no record can be read, no file is left at the log's path.
base::Result<std::string> salvage(const std::string& path);

}  // namespace indoubt::storage
