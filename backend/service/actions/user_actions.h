// SPDX-License-Identifier: GPL-3.0-or-later
// Changes users, their permissions and the approval thresholds.
#pragma once
#include <string>

#include "service/access/users.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

// Writes the audit record that must precede a change of who can reach the cluster.
Result<> log_access_change(Host& host, const Requester& by, const Text& action);

// The change is written to the audit log before it is applied. Returns the new token, if the change creates one.
Result<std::string> change_users(Host& host, Users& users, const Requester& by, const view::UserChange& change);

}  // namespace indoubt::operators
