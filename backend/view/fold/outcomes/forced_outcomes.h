// SPDX-License-Identifier: GPL-3.0-or-later
// Distinguishes the outcomes that operators forced at a payment's branches from the outcomes of its other branches. Transaction::heuristic
// combines both in XA terms, where a single forced COMMIT can give "mixed". Any thread.
#pragma once
#include <vector>

#include "base/text.h"
#include "view/fold/transaction.h"

namespace indoubt::view {

// One decision that was forced, and where.
struct ForcedOutcome {
    Outcome outcome = Outcome::none;  // ABORT is displayed as ROLLBACK
    std::vector<NodeId> at;
    friend bool operator==(const ForcedOutcome&, const ForcedOutcome&) = default;
};
std::vector<ForcedOutcome> forced_outcomes(const Transaction& transaction);  // COMMIT first; empty: nothing was forced
std::int64_t forced_since(const Transaction& transaction);  // the time of the first forced outcome still in effect; 0: none

// "COMMIT was forced at B; A and C rolled back"; empty: nothing was forced.
Text forced_text(const Transaction& transaction);

}  // namespace indoubt::view
