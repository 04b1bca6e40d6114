// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the permission that a call requires. rpcs/table.cpp has the permission of each RPC.
#pragma once
#include <string>

#include "base/text.h"
#include "events/order.h"
#include "service/access/users.h"

namespace indoubt::operators {

struct Requirement {
    unsigned rights = Right::administer;  // any one of them is sufficient
    bool loan = false;  // the call opens, pays off or cancels a loan, which also requires the permission to manage accounts
};

// For an operator action on a payment. `pays_file` marks the note with which a user submits a payment file.
Requirement requirement_of(events::OrderKind action, bool pays_file);
// Fails with PERMISSION_DENIED and names the users who have the permission.
base::Result<> authorise(const Users& users, const Caller& caller, const Requirement& required);
// Users with a token of their own act under their own name, whatever name they give.
inline std::string acting_name(const Caller& caller, const std::string& given) { return caller.owner ? given : caller.person.name; }

}  // namespace indoubt::operators
