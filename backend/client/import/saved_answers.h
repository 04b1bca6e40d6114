// SPDX-License-Identifier: GPL-3.0-or-later
// A person answers once for each layout of a table. The answers are kept as a mapping in the user's configuration folder, which the console
// and the terminal share. Scripts never read it.
#pragma once
#include "payments/files/payment_file.h"

namespace indoubt::workload {

// Those that raise a doubt come first. The others are listed only with `all`.
std::vector<IgnoredPart> uncovered_parts(const PaymentFile& file, bool all);
// Fails if an uncovered part raises a doubt or, with `strict`, if there is any.
Result<> check_ignored(const PaymentFile& file, bool strict);

// Here, Readings hold only answers: which column is the amount, whether it is in minor units, and Readings::answers.
void add_answers(Readings& readings, const Readings& answers);
MappedColumn as_amount(const IgnoredPart& column);

std::string answers_file(const std::string& layout);
Result<> save_answers(const std::string& layout, const Readings& answers);  // adds to the earlier ones
void forget_answers(const std::string& layout);
// Reads the file, and adds the saved answers for its layout to `readings`, whose own choices take precedence.
Result<PaymentFile> read_with_saved_answers(const std::string& path, FileRefusal& refusal, Readings& readings);

}  // namespace indoubt::workload
