// SPDX-License-Identifier: GPL-3.0-or-later
// A balance is provisional while a payment on its account is open or pending. A view has all such payments, whereas it has only some of
// the finished ones. Pure; any thread.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

using PaymentTest = std::function<bool(const events::Payment&)>;

// Selects the payments that move money on this account.
PaymentTest on_account(NodeId node, std::string account);

// The payments whose content is known and whose result is not final.
std::vector<TransactionPtr> provisional_payments(const View& view);
// One of those that `concerned` selects, and a pending one if there is any. Null if there is none.
TransactionPtr provisional_payment(const View& view, const PaymentTest& concerned);

}  // namespace indoubt::view
