// SPDX-License-Identifier: GPL-3.0-or-later
// Cancels many payments: their selection, a preview, and the calls. The functions block; any thread.
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/api/payment_calls.h"
#include "client/batch/run.h"

namespace indoubt::batch {

// The payments in every state that match the filter.
base::Result<client::TransactionList> payments_matching(client::OperatorClient& client, const std::string& filter,
                                                        const std::string& actor);

std::string day_to_pay(const view::Transaction& row);  // its execution date, or else the day on which it was submitted

struct CancelPlan {
    struct Total {
        std::size_t payments = 0;
        events::Sums money = {};
        void add(const events::Payment& payment);
    };
    std::vector<std::string> keys = {};
    Total total = {}, already_cancelled = {};
    // File names recur, so a preview shows the days.
    std::map<std::pair<std::string, view::PaymentStatus>, Total> by_day_and_status = {};
    std::map<std::string, Total> skipped = {};  // by the reason, in English
    bool lacks_extent = false;                  // Some were skipped because they belong to a series.
};
CancelPlan plan_cancellation(const std::vector<view::TransactionPtr>& rows, view::CancelExtent extent);

struct Cancelled {
    std::vector<view::CancelResult> results;  // for the first keys, or all of them
    std::optional<base::Error> error = {};    // why the others have none
    std::size_t count(view::CancelState state) const;
};
// `go_on` gets the number of results so far, and stops the run by returning false.
Cancelled run_cancellation(client::OperatorClient& client, const std::vector<std::string>& keys, view::CancelExtent extent,
                           const Intent& intent, const std::function<bool(std::size_t)>& go_on);

}  // namespace indoubt::batch
