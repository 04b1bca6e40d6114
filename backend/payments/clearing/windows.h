// SPDX-License-Identifier: GPL-3.0-or-later
// Clearing windows and their settlement, derived from their payments, and the interbank flows since the last settled window.
#pragma once
#include <string>
#include <vector>

#include "payments/clearing/standing.h"

namespace indoubt::clearing {

struct Window {
    std::string number;
    std::int64_t due_minor = 0;                    // the total of the debts that fell due with it, which equals that of the claims
    std::int64_t cut_hlc = 0;                      // every COMMIT up to this time belongs to this or an earlier window
    std::int64_t closed_hlc = 0, settled_hlc = 0;  // settled_hlc is 0 until it is settled
    base::Xid closed_by, settled_by;               // the payments that closed and settled it
};

// The payments in this view that close or settle windows.
std::vector<view::TransactionPtr> clearing_payments(const view::View& view);
// The windows that such payments have closed in the standing's currency, oldest first.
std::vector<Window> windows_of(const std::vector<view::TransactionPtr>& payments, const Standing& standing);

// The gross customer flows between banks since the last settled window. Empty if they do not add up to the banks' positions, which happens
// when the view no longer has all of these payments.
std::vector<Flow> open_flows(const view::View& view, const Standing& standing, const std::vector<Window>& windows);

}  // namespace indoubt::clearing
