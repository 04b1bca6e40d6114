// SPDX-License-Identifier: GPL-3.0-or-later
// Calculates one day's variation margin from a file of positions and a file of settlement prices.
#pragma once
#include "base/decimal.h"
#include "payments/files/table_file.h"
#include "view/queries/trades.h"

namespace indoubt::securities {

inline constexpr std::size_t positions_max = 100'000, margin_members_max = 1000;

struct MarginCall {
    view::AccountRow member;
    std::int64_t due_minor = 0;  // positive if the member receives it
};

struct MarginDay {
    std::string date;
    view::AccountRow house;
    std::vector<MarginCall> calls;         // one for each account, sorted by it
    std::int64_t remainder_minor = 0;      // what the clearing house gains by rounding; with it, the calls sum to zero
    std::string prices = {};               // a digest of the prices that have moved; empty if none has
    std::vector<Text> notes = {};          // those of both files, each with its path
    std::vector<base::Doubt> doubts = {};  // about prices that are possible, but implausible
};

// The rounding applies to the total of each member.
base::Result<MarginDay> calculate_margin(const std::string& house, workload::TableFile& positions, workload::TableFile& prices,
                                         base::Rounding rounding, const view::FindAccount& find);

}  // namespace indoubt::securities
