// SPDX-License-Identifier: GPL-3.0-or-later
// Compiles a filter to conditions on the `payment` table. Internal to this library; one thread.
//
// SQL decides what the columns can decide. Every other row is decoded and given to Filter::matches, so each term compiles to two bounds.
// Negation swaps them. The SQL text contains only numbers that were computed here.
#pragma once
#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "storage/read_model/candidates.h"
#include "storage/read_model/rows.h"
#include "view/filter/filter.h"

namespace indoubt::read_model {

struct SqlCondition {
    std::string may = "1";   // true for every row that matches
    std::string must = "0";  // true only for rows that match
    FewIds few = {};         // includes every row that matches and is not excluded
};

struct Route {
    std::int64_t id = 0;
    view::TransactionPtr facts;  // route_of()
};

// The conditions call the SQL function candidate(N, id), which must return candidates[N].contains(id).
Result<SqlCondition> compile_filter(const view::Filter& filter, const view::FilterContext& context, storage::Connection& connection,
                                    const std::vector<Route>& routes, std::deque<Candidates>& candidates);

std::string sql_list(const std::vector<std::int64_t>& numbers);  // "(1,2,3)"

}  // namespace indoubt::read_model
