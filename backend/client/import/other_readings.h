// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the rows that were paid when the same file was read in another way, and so are stored under other keys. Blocking; any thread.
#pragma once
#include "client/import/import_plan.h"

namespace indoubt::workload {

// Adds the rows that were paid under one of PaymentFile::misreadings to Plan::read_otherwise. `unpaid` are the rows that are not known
// to be paid as they are read now.
base::Result<> find_paid_misread(client::OperatorClient& client, const PaymentFile& file, const std::vector<std::size_t>& unpaid,
                                 std::int64_t now_ns, Plan& plan);

}  // namespace indoubt::workload
