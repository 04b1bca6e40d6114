// SPDX-License-Identifier: GPL-3.0-or-later
// Derives the paid keys from a node's log, whatever their age. Older versions kept no index of them (engine/ports/paid.h) and let keys
// expire. The core derives the same keys from the same records, and a test checks that the two agree.
#pragma once
#include "engine/runtime/core.h"

namespace indoubt::runtime {

// The reader must be given the log in order, from its first record. Use a new reader for each pass.
ports::PaidReader read_paid(const CoreConfig& config);

}  // namespace indoubt::runtime
