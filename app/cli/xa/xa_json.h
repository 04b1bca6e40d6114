// SPDX-License-Identifier: GPL-3.0-or-later
// XA transactions and servers as JSON. Keys are only ever added.
#pragma once
#include <vector>

#include "cli/common/context.h"
#include "xa/recovery/recovery.h"

namespace indoubt::cli {

Json server_json(const recovery::ServerStatus& server);
// `branches` has the prepared branches, and `other_branches` the rest. `with_locks` asks the servers what each prepared branch holds.
Json transaction_json(const recovery::Transaction& transaction, recovery::Recovery& recovery, bool with_locks = false);
Json history_json(const std::vector<recovery::Entry>& entries);

}  // namespace indoubt::cli
