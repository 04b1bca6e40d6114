// SPDX-License-Identifier: GPL-3.0-or-later
// Calculates one day's variation margin from a file of positions and a file of settlement prices.
#pragma once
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
    std::vector<MarginCall> calls;  // one for each account, sorted by it; they sum to zero
};

base::Result<MarginDay> calculate_margin(const std::string& house, const std::string& positions_path, const std::string& prices_path,
                                         const view::FindAccount& find);

}  // namespace indoubt::securities
