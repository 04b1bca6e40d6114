// SPDX-License-Identifier: GPL-3.0-or-later
// Groups the records of a bulk action (client/batch/run.h) into one entry, because 5,000 rows would bury everything else in a list of
// operator actions. Its rejected part is a separate entry. Those actions are named "refused: deliver", and not all of them may be logged;
// the logged ones state how many there were (service/access/refusals.h).
#pragma once
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "view/fold/given_order.h"

namespace indoubt::view {

struct BulkAction {
    std::vector<std::uint32_t> orders;                  // indexes into the list, in its order; one for each node that received the action
    std::size_t payments = 0;                           // the listed ones; 0: a single action
    std::size_t all = 0;                                // including those that were not logged
    std::vector<base::Amount> money;                    // of these payments, by currency
    std::vector<std::pair<Text, std::size_t>> results;  // "done": 4,990 payments, "without effect": 10; largest first
};

// Every action belongs to exactly one entry. Each entry takes the position of its first action.
std::vector<BulkAction> bulk_actions_in(const std::vector<GivenOrder>& orders);
// "4,990 payments, 120.00 EUR and 30 JPY"; "300 payments, 103 listed: 120.00 EUR"
std::string subject_of(const BulkAction& press);
// "done", or "4,990 done, 10 without effect"
std::string result_of(const BulkAction& press);

}  // namespace indoubt::view
