// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the payee that each row names with the holder of its account. Blocking; any thread.
#pragma once
#include "client/import/import_plan.h"

namespace indoubt::workload {

// Fills Plan::names, and adds a remark to each payment whose name does not match. That is a doubt, unless it is a close match that no
// other account has as its holder.
base::Result<> check_payee_names(client::OperatorClient& client, Plan& plan);

}  // namespace indoubt::workload
