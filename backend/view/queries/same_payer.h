// SPDX-License-Identifier: GPL-3.0-or-later
// Finds a customer's other open payments. A customer who is told "you may pay again" may have done so already.
#pragma once
#include <vector>

#include "view/fold/view.h"

namespace indoubt::view {

// The other unresolved payments that debit an account which `tx` debits, oldest first.
std::vector<TransactionPtr> open_of_same_payer(const View& view, const Transaction& tx);
// Both pay the same amount to the same account, so committing both would be a duplicate payment.
bool repeats(const Transaction& tx, const Transaction& other);
// The reference that a customer would use again for a second try; it may be empty.
const std::string& shared_reference(const events::Payment& payment);
// `other` repeats it with the same reference, and is not another payment of its standing order.
bool is_similar(const Transaction& tx, const Transaction& other);

}  // namespace indoubt::view
