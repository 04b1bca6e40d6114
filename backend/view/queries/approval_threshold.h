// SPDX-License-Identifier: GPL-3.0-or-later
// From which amount on a forced outcome needs a second person. The service decides by it; a screen says so before somebody asks.
#pragma once
#include <optional>
#include <vector>

#include "view/fold/transaction.h"

namespace indoubt::view {

// The limit that this payment is above, if any. `limits`: one a currency (People::second_above).
std::optional<events::Amount> second_above(const std::vector<events::Amount>& limits, const Transaction& payment);

}  // namespace indoubt::view
