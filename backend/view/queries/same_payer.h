// SPDX-License-Identifier: GPL-3.0-or-later
// What else waits for a customer who asks about one payment: who hears "you may pay again" may have done so already.
#pragma once
#include <vector>

#include "view/fold/view.h"

namespace indoubt::view {

// Other payments that take from an account which `tx` takes from and are not settled, oldest first.
std::vector<TransactionPtr> open_of_same_payer(const View& view, const Transaction& tx);
// The same amount to the same account: whoever pays both has paid twice.
bool repeats(const Transaction& tx, const Transaction& other);

}  // namespace indoubt::view
