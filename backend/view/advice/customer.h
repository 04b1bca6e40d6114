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
#include "view/fold/view.h"

namespace indoubt::advice {

// What the service reported about other attempts of a payment, for a view that was assembled for that payment alone.
struct OtherAttempts {
    bool scheduled = false;  // the payment is still scheduled and will be tried again
    bool unknown = false;    // the search for other attempts was incomplete
};

// Complete sentences, in display order.
std::vector<Text> customer_words(const view::View& view, const view::Transaction& transaction, const OtherAttempts& attempts = {});

// The most recent information that the customer was given about a payment.
struct CustomerInformed {
    std::string by;
    std::int64_t hlc = 0;
    std::vector<Text> sentences;
};
std::optional<CustomerInformed> last_informed(const std::vector<view::GivenOrder>& orders);  // of one payment, in any order

}  // namespace indoubt::advice
