// SPDX-License-Identifier: GPL-3.0-or-later
// A damaged log that somebody has decided to go on with: what can be read from its beginning on becomes a log of its own, and the damaged
// files stay beside it under another name. Nothing is changed before the readable part is on disk. Internal to storage/.
#pragma once
#include <string>

#include "base/result.h"

namespace indoubt::storage {

// What was kept, in words. Where no record can be read, no file is left in the log's place.
base::Result<std::string> salvage(const std::string& path);

}  // namespace indoubt::storage
