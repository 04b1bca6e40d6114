// SPDX-License-Identifier: GPL-3.0-or-later
// Operator actions on accounts. They block until the participant has answered.
#pragma once
#include <string>
#include <vector>

#include "events/account_settings.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

// Leaves existing accounts unchanged, and returns the number of new ones.
Result<std::uint64_t> open_accounts(Host& host, const events::OperatorNote& note, NodeId node, std::vector<events::AccountLine> lines);
// Returns the changed account. `node` may be empty if only one participant has the account. `from_ns` is the start time of this process.
Result<view::AccountRow> set_account(Host& host, const Requester& by, const std::string& account, const std::string& node,
                                     const events::AccountSettings& settings, std::int64_t from_ns);

}  // namespace indoubt::operators
