// SPDX-License-Identifier: GPL-3.0-or-later
// Asks a database server what a transaction's branches have locked and who waits for them, in the form that events carry.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "events/at_server.h"
#include "xa/recovery/recovery.h"

namespace indoubt::cluster {

// One result for each branch that is prepared at `server`. Blocks up to the server's timeout.
std::vector<events::AtServer> ask_about(recovery::Recovery& record, const recovery::Transaction& transaction, const std::string& server,
                                        std::int64_t now_ms);

}  // namespace indoubt::cluster
