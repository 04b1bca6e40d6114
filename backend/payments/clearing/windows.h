// SPDX-License-Identifier: GPL-3.0-or-later
// Windows and what became of them, as their payments tell; and who paid whom since the last settled one.
#pragma once
#include <string>
#include <vector>

#include "payments/clearing/standing.h"

namespace indoubt::clearing {

struct Window {
    std::string number;
    std::int64_t due_minor = 0;                    // fell due with it: all that some owe, and others are owed
    std::int64_t cut_hlc = 0;                      // every COMMIT up to there is in it, or in an earlier one
    std::int64_t closed_hlc = 0, settled_hlc = 0;  // settled: 0, it is not
    base::Xid closed_by, settled_by;               // their payments
};

// Of the payments that this view has, oldest first.
std::vector<Window> windows_of(const view::View& view, Currency currency);

// Before netting: what customers sent from bank to bank since the last settled window. Empty too where this view does not have all of
// these payments any more: it holds them against what the banks owe.
std::vector<Flow> open_flows(const view::View& view, const Standing& standing, const std::vector<Window>& windows);

}  // namespace indoubt::clearing
