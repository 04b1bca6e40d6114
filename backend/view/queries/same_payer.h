// SPDX-License-Identifier: GPL-3.0-or-later
// Finds a customer's other open payments. A customer who is told "you may pay again" may have done so already.
#pragma once
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

// The other unresolved payments that debit an account which `tx` debits, oldest first.
std::vector<TransactionPtr> open_of_same_payer(const View& view, const Transaction& tx);
// Both pay the same amount to the same account, so committing both would be a duplicate payment.
bool repeats(const Transaction& tx, const Transaction& other);
// The reference that a customer would use again for a second try; it may be empty.
const std::string& shared_reference(const events::Payment& payment);
// `other` repeats it with the same reference, and is not another payment of its standing order.
bool is_similar(const Transaction& tx, const Transaction& other);
// Whether a similar payment that has finished is likely to serve the same purpose. Without a reference, it must be close in time.
bool may_be_same(const Transaction& tx, const Transaction& similar);
// Whether `other` may have been made instead of `failed`: it is similar, or repeats it soon afterwards under another reference.
bool may_replace(const Transaction& failed, const Transaction& other);
inline constexpr std::int64_t same_within_ns = 24LL * 3600 * 1'000'000'000;

}  // namespace indoubt::view
