// SPDX-License-Identifier: GPL-3.0-or-later
// Asks a database server what a branch costs there, for whoever reads of it.
#pragma once
#include <functional>
#include <vector>

#include "events/at_server.h"
#include "xa/databases/server.h"

namespace indoubt::cluster {

// One for each branch; of a server that does not answer, only what was known before. `now_ms`: its clock; 0: it did not tell. Empty:
// `stops` said so meanwhile.
std::vector<events::AtServer> ask_about(databases::Server& server, const std::vector<databases::Branch>& branches, std::int64_t now_ms,
                                        const std::function<bool()>& stops);

}  // namespace indoubt::cluster
