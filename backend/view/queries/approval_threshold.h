// SPDX-License-Identifier: GPL-3.0-or-later
// The amount above which a forced outcome needs four-eyes approval. The service enforces it, and screens show it before a request is made.
#pragma once
#include <optional>
#include <vector>

#include "view/fold/transaction.h"

namespace indoubt::view {

// The threshold that this payment exceeds, if any. `limits` has one per currency (Users::second_above).
std::optional<events::Amount> second_above(const std::vector<events::Amount>& limits, const Transaction& payment);

}  // namespace indoubt::view
