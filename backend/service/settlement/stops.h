// SPDX-License-Identifier: GPL-3.0-or-later
// Why no window may be closed or settled in a currency. These functions read the payment history, so they must run on a worker.
#pragma once
#include <vector>

#include "payments/clearing/corrections.h"
#include "payments/clearing/standing.h"
#include "rpcs/recovery.h"
#include "service/host/host.h"

namespace indoubt::operators {

// The dismissed payments whose correction is outstanding, oldest first. UNAVAILABLE while the history of a bank is incomplete.
Result<std::vector<clearing::Dismissal>> open_corrections(Host& host);

// The conditions for computing a window, a settlement or a repayment from these positions:
//
// 1. No settlement payment in the currency is pending.
// 2. No dismissed payment in it awaits its correction.
// 3. The positions sum to zero, the due amounts do too, and each bank's mirror agrees with its account at the agent.
//
// FAILED_PRECONDITION is a stop, which an operator has to end. UNAVAILABLE means that it is unknown whether the conditions hold.
Result<> check_settlement(const view::View& view, const clearing::Standing& standing,
                          const Result<std::vector<clearing::Dismissal>>& corrections);
inline bool is_stop(const Result<>& checked) { return !checked && checked.error().code == base::ErrorCode::failed_precondition; }

// The review item with the preview of both corrections.
rpcs::RecoveryItem review_item(const clearing::Dismissal& dismissal);
inline constexpr std::string_view correction_item_prefix = "correction:";

}  // namespace indoubt::operators
