// SPDX-License-Identifier: GPL-3.0-or-later
// What the records of a node's log say was paid, whatever its age: a log of an older program has no index of it (engine/ports/paid.h), and
// that program forgot keys in time. The core learns the same from the same records, and a test holds the two to each other.
#pragma once
#include "engine/runtime/core.h"

namespace indoubt::runtime {

// For a log from its first record on, read in order; a reader of its own for each pass.
ports::PaidReader read_paid(const CoreConfig& config);

}  // namespace indoubt::runtime
