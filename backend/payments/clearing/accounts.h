// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the missing accounts among those that clearing and settlement need. payments.h describes their use.
#pragma once
#include <map>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::clearing {

// Covers every bank and every currency that has an account. The agent exists only as accounts, so a cluster without any gets those for
// euros. The result is grouped by the node that must open them, the agent first.
std::vector<std::pair<base::NodeId, std::vector<events::AccountLine>>> missing_accounts(const view::View& view, base::NodeId agent);

}  // namespace indoubt::clearing
