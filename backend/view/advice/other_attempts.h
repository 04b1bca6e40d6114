// SPDX-License-Identifier: GPL-3.0-or-later
// What to tell the customer when the view was assembled for one payment and does not show the whole cluster. Any thread.
#pragma once
#include <vector>

#include "base/text.h"
#include "view/fold/view.h"

namespace indoubt::advice {

// What the service reported about other attempts of a payment, beyond the events in the view.
struct OtherAttempts {
    bool scheduled = false;  // the payment is still scheduled and will be tried again
    bool unknown = false;    // the search for other attempts was incomplete
};

// As in view/advice/customer.h.
std::vector<Text> customer_words(const view::View& view, const view::Transaction& transaction, const OtherAttempts& attempts);

}  // namespace indoubt::advice
