// SPDX-License-Identifier: GPL-3.0-or-later
// What people forced at the branches of a payment, and what its other branches did: two facts. Transaction::heuristic sums both up in the
// words of XA, where "mixed" may come of a single forced COMMIT. Any thread.
#pragma once
#include <vector>

#include "base/text.h"
#include "view/fold/transaction.h"

namespace indoubt::view {

// One decision that was forced, and where.
struct ForcedOutcome {
    Outcome outcome = Outcome::none;  // ABORT: what people call ROLLBACK
    std::vector<NodeId> at;
    friend bool operator==(const ForcedOutcome&, const ForcedOutcome&) = default;
};
std::vector<ForcedOutcome> forced_outcomes(const Transaction& transaction);  // COMMIT first; empty: nothing was forced
std::int64_t forced_since(const Transaction& transaction);                   // the first outcome of those that stands; 0: none does

// "COMMIT was forced at B; A and C rolled back"; empty: nothing was forced.
Text forced_text(const Transaction& transaction);

}  // namespace indoubt::view
