// SPDX-License-Identifier: GPL-3.0-or-later
// Since when a payment is in the state that it is called by. Whatever writes a span beside a state counts from here: heads, the lanes of
// the diagram and reports say one length. Any thread.
#pragma once
#include <cstdint>

#include "view/fold/transaction.h"

namespace indoubt::view {

// Blocked: since the first branch that still is could no longer learn the outcome. In doubt: since the first one said YES.
// Committing, aborting: since it was decided. Over: since it ended.
std::int64_t stands_since(const Transaction& transaction);

}  // namespace indoubt::view
