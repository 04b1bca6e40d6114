// SPDX-License-Identifier: GPL-3.0-or-later
// Checks lost opening balances when they are entered again. One that contradicts the surviving records is still restored, because
// those records may be incomplete, but it opens an item of the recovery review. These calls block.
#pragma once
#include <vector>

#include "rpcs/recovery.h"
#include "service/accounts/opening_warnings.h"
#include "service/host/host.h"

namespace indoubt::operators {

// Call this before the accounts are opened. It returns a warning for each lost opening balance that is contradicted or unchecked.
std::vector<OpeningWarning> check_lost_openings(Host& host, NodeId bank, const std::vector<events::AccountLine>& lines, bool restores_zero);
// Call this afterwards. It opens the bank's item if one of them is contradicted.
Result<> open_openings_item(Host& host, NodeId bank, const std::vector<OpeningWarning>& warnings);
Result<> accept_openings_item(Host& host, NodeId bank);

bool has_open_openings_item(const Host& host, NodeId bank);  // quick
rpcs::RecoveryItem openings_item(const Host& host, NodeId bank);

}  // namespace indoubt::operators
