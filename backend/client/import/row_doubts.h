// SPDX-License-Identifier: GPL-3.0-or-later
// The doubts about the rows of a payment file, and their answers.
#pragma once
#include "client/import/import_plan.h"

namespace indoubt::workload {

// Adds a doubt to each row that repeats another one. `is_new` marks the rows that no earlier payment matches; only those get one.
void doubt_repeated_rows(const PaymentFile& file, const std::vector<bool>& is_new, Plan& plan);

// Removes the payments whose doubt has no answer, and returns their rows.
std::vector<std::size_t> reject_unanswered(const PaymentFile& file, const ImportOptions& options, Plan& plan);

}  // namespace indoubt::workload
