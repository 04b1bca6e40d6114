// SPDX-License-Identifier: GPL-3.0-or-later
// What to tell the customer about a payment, based on the available evidence. The Desk, the first-run tour, reports and tickets all use
// this text. Any thread.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "view/fold/given_order.h"
#include "view/fold/rows.h"
#include "view/queries/payment_story.h"

namespace indoubt::advice {

// What the story of a payment adds to a view, which has no requests and only recent transactions.
struct OtherAttempts {
    std::vector<view::TransactionPtr> rows = {};       // its requests, attempts and follow-ups, and similar payments
    bool unknown = false;                              // there may be more
    std::vector<view::GivenOrder> request_notes = {};  // those that belong to no attempt
};
OtherAttempts others_in(const view::PaymentStory& story);

// Complete sentences, in display order. `transaction` may be the row of a request.
std::vector<Text> customer_words(const view::View& view, const view::Transaction& transaction, const OtherAttempts& attempts = {});

// The most recent information that the customer was given about a payment.
struct CustomerInformed {
    std::string by;
    std::int64_t hlc = 0;
    std::vector<Text> sentences;
};
std::optional<CustomerInformed> last_informed(const std::vector<view::GivenOrder>& orders);  // of one payment, in any order

}  // namespace indoubt::advice
