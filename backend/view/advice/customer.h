// SPDX-License-Identifier: GPL-3.0-or-later
// What to tell the customer of a payment, by the evidence there is. One place: the Desk, the story of the first run, a report and a ticket
// say the same. Any thread.
#pragma once
#include <vector>

#include "base/text.h"
#include "view/fold/view.h"

namespace indoubt::advice {

// Whole sentences in their order.
std::vector<Text> customer_words(const view::View& view, const view::Transaction& transaction);

}  // namespace indoubt::advice
