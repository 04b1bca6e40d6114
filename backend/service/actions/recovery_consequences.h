// SPDX-License-Identifier: GPL-3.0-or-later
// What the acceptance of each item of the recovery review does. It may read the audit log, so call it on a worker.
#pragma once
#include <vector>

#include "rpcs/recovery.h"
#include "service/access/users.h"
#include "service/host/host.h"

namespace indoubt::operators {

// Sets `consequence`, and for the users file also `users`.
void describe_consequences(Host& host, const Users& users, std::vector<rpcs::RecoveryItem>& items);

}  // namespace indoubt::operators
