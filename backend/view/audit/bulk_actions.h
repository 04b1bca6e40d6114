// SPDX-License-Identifier: GPL-3.0-or-later
// What one press has ordered for many payments (client/batch/run.h), as one: 5,000 rows of it would bury everything else in a list of
// orders. What of it was refused is one as well, beside the other: its orders are called "refused: deliver", and not all may be written
// down. Those that are say how many there were (service/access/refusals.h).
#pragma once
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "view/fold/given_order.h"

namespace indoubt::view {

struct BulkAction {
    std::vector<std::uint32_t> orders;                  // places in the list, as it has them; each node that received it has one
    std::size_t payments = 0;                           // that are listed; 0: an order that stands for itself
    std::size_t all = 0;                                // with those that are not written down
    std::vector<base::Amount> money;                    // of these payments, by currency
    std::vector<std::pair<Text, std::size_t>> results;  // "done" of 4,990 payments, "without effect" of 10; the most first
};

// Every order is in one of them. They stand where their first order stood.
std::vector<BulkAction> bulk_actions_in(const std::vector<GivenOrder>& orders);
// "4,990 payments, 120.00 EUR and 30 JPY"; "300 payments, 103 listed: 120.00 EUR"
std::string subject_of(const BulkAction& press);
// "done", or "4,990 done, 10 without effect"
std::string result_of(const BulkAction& press);

}  // namespace indoubt::view
