// SPDX-License-Identifier: GPL-3.0-or-later
// A branch that was forced against the decision and then forgotten is recorded only in its own node's log. If that log is lost, the repair
// would book the decision instead. A note in another node's log prevents this (cluster/repair/log_repairer.h). On a worker.
#pragma once
#include "service/host/host.h"

namespace indoubt::operators {

// Writes the notes that this payment lacks. Returns false if it must be called again.
bool witness_forgotten_branches(Host& host, const view::Transaction& payment);
// Does that at once after an operator action. After a failure, it is repeated in the background.
void witness_after_forgetting(Host& host, const Xid& xid);

}  // namespace indoubt::operators
