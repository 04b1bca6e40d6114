// SPDX-License-Identifier: GPL-3.0-or-later
// A node's log as text, for comparison with an earlier version's listing of the same file: each record's position, kind, bytes and hash,
// the snapshot's records, and the state after replay.
#pragma once
#include <string>

#include "base/result.h"

namespace indoubt::tests {

// Opens the log as a node would, so an older log is migrated. An event that does not round-trip byte for byte through the current codec is
// an error.
base::Result<std::string> list_log(const std::string& database);

}  // namespace indoubt::tests
