// SPDX-License-Identifier: GPL-3.0-or-later
// What the banks owe each other, by currency. These functions read the agent's log, so they must run on a worker.
#pragma once
#include <string>
#include <vector>

#include "payments/clearing/windows.h"
#include "rpcs/settlement.h"
#include "service/host/host.h"

namespace indoubt::operators {

rpcs::BankPosition position_of(const view::View& view, const clearing::BankStanding& bank, base::Currency currency);
// The result has no coverage.
Result<rpcs::PositionList> current_positions(Host& host, const std::string& filter_text);

// The most recent closed windows, oldest first.
std::vector<clearing::Window> closed_windows(Host& host, const clearing::Standing& standing);

}  // namespace indoubt::operators
