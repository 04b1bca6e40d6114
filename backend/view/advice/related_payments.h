// SPDX-License-Identifier: GPL-3.0-or-later
// What other payments mean for this one: possible duplicates, and refunds that have not been paid. Pure; any thread.
#pragma once
#include <vector>

#include "view/advice/customer.h"

namespace indoubt::advice {

// Complete sentences. Either may be empty.
struct Finding {
    Text advice, customer;
};
std::vector<Finding> related_findings(const view::Transaction& row, const OtherAttempts& others);

inline bool is_refund(const events::Payment& payment) { return payment.type == "refund" || payment.type == "return"; }

}  // namespace indoubt::advice
