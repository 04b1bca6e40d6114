// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the invariants that concern the decision store of etcd-2pc.
#pragma once
#include "verify/checks/checkers.h"

namespace indoubt::checks {

// Only a simulated store has events.
bool traces_store(const Trace& trace);
// The reply from which the node of `event` had learned that its incarnation is closed or missing, or `never`.
Index fenced_at(const Trace& trace, Index event);
// A node logs COMMIT only after the store has it on disk, and the store accepts nothing under a closed head.
void check_stored_commits(const Trace& trace, Finding& finding);

}  // namespace indoubt::checks
