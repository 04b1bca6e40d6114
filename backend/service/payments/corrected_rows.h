// SPDX-License-Identifier: GPL-3.0-or-later
// A row with a corrected amount or date is not a duplicate (duplicates.h), so it is paid in addition to the original. The import shows a
// remark beside the row, because only the operator knows whether both are due. Internal to operator.
#pragma once
#include <vector>

#include "base/text.h"
#include "service/hub/hub.h"
#include "service/payments/file_import.h"

namespace indoubt::operators {

// For each new row, describes a scheduled or recently paid payment with the same accounts and reference. The text is empty if there is
// none, or if other rows are duplicates of all such payments.
std::vector<Text> perhaps_replaced(const Hub& hub, const std::vector<events::Likeness>& file, const std::vector<Judged>& judged,
                                   events::Day today);

}  // namespace indoubt::operators
