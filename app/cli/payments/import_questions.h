// SPDX-License-Identifier: GPL-3.0-or-later
// Asks a person at a terminal about the columns and titles that an import ignores, and tells a script how to cover them.
#pragma once
#include "cli/common/context.h"
#include "payments/files/payment_file.h"

namespace indoubt::cli {

// Asks until everything is covered, and adds the answers to `readings`. With `again`, the saved answers are discarded.
base::Result<workload::PaymentFile> read_and_ask(const Context& context, const std::string& path, bool again,
                                                 workload::FileRefusal& refusal, workload::Readings& readings);

void print_uncovered(const Context& context, const std::vector<workload::IgnoredPart>& parts);
Json ignored_json(const std::vector<workload::IgnoredPart>& parts);

}  // namespace indoubt::cli
