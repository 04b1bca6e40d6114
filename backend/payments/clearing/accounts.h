// SPDX-License-Identifier: GPL-3.0-or-later
// The accounts that clearing and settlement need (payments.h says what for), and which of them are missing.
#pragma once
#include <map>
#include <vector>

#include "view/fold/view.h"

namespace indoubt::clearing {

// For every bank and every currency in which anybody has an account. By the node that is to open them; the agent's own come first.
std::vector<std::pair<base::NodeId, std::vector<events::AccountLine>>> missing_accounts(const view::View& view, base::NodeId agent);

}  // namespace indoubt::clearing
