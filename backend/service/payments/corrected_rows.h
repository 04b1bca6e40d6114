// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the rows of a payment file that may correct an earlier payment of the same payer, and would be paid in addition to it. This is a
// pure function over values.
//
//   paid before          - the same UETR, accounts and amount, at any time
//   suspected duplicate  - the same UETR, at any time
//                        - the same end-to-end id within 5 days, unless one of the two files gives it to several payees
//                        - the same payee and reference within 5 days, unless the two have different execution dates. If they have
//                          no reference, or different ids, no date and no number in it, the file must also repeat the earlier one.
//                        - the same end-to-end id, or payee and numbered reference, as a row that is still scheduled for another date
#pragma once
#include "service/payments/duplicates.h"

namespace indoubt::operators {

// `verdicts` is the result of find_duplicates(). Only rows that may be paid get a new one, from payments that no row has matched.
void find_corrections(std::span<const events::Likeness> rows, std::span<const events::EarlierPayment> paid, events::Day today,
                      std::vector<Verdict>& verdicts);

}  // namespace indoubt::operators
