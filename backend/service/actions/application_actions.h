// SPDX-License-Identifier: GPL-3.0-or-later
// Adds, changes and removes applications.
#pragma once
#include "rpcs/applications.h"
#include "service/access/users.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

Text grant_summary(const rpcs::Application& application);  // as the audit log has it

// The change is written to the audit log before it is applied. It may read the history, so it runs on a worker.
Result<rpcs::ChangedApplication> change_application(Host& host, Users& users, const Requester& by, rpcs::ApplicationChange change);

}  // namespace indoubt::operators
