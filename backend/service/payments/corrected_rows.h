// SPDX-License-Identifier: GPL-3.0-or-later
// A row whose amount or day was corrected repeats no payment (duplicates.h): it is paid, and so was the one that it corrects. Whoever
// imports the file sees a remark beside the row, for only a person knows whether both are due. Internal to operator.
#pragma once
#include <vector>

#include "base/text.h"
#include "service/hub/hub.h"
#include "service/payments/file_import.h"

namespace indoubt::operators {

// Beside each row that is new: the payment with the same accounts and the same reference that waits for its day, or was paid in the last
// days, in words. Empty: there is none that another row does not repeat.
std::vector<Text> perhaps_replaced(const Hub& hub, const std::vector<events::Likeness>& file, const std::vector<Judged>& judged,
                                   events::Day today);

}  // namespace indoubt::operators
