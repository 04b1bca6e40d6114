// SPDX-License-Identifier: GPL-3.0-or-later
// Merges a transaction from an earlier version's data directory into the decision record. Internal to xa/recovery.
#pragma once
#include <cstdint>
#include <vector>

#include "xa/recovery/record.h"

namespace indoubt::recovery {

// Call it inside Record::transact().
void merge(Record& record, const Transaction& old, const std::vector<Entry>& history, std::int64_t now_ms);

}  // namespace indoubt::recovery
