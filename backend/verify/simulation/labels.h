// SPDX-License-Identifier: GPL-3.0-or-later
// Who is blocked, exactly: simulation sees every node, every link and every rule that loses messages at once. Live, the label states its
// evidence instead.
#pragma once
#include "verify/checks/check.h"
#include "verify/simulation/world.h"

namespace indoubt::simulation {

// Prepared, undecided, and no permitted terminator is reachable: nobody whom this branch could ask, and who would be heard, knows the outcome
// or can bring it about with those whom it can talk to. Whoever has not voted can still refuse, where branches ask each other.
bool blocked(World& world, NodeId node, const Xid& xid);
// The stepper's one rule for all protocols: no timeout can end the doubt, only a restart or a repair of the network. Unlike blocked(), it
// counts on the election that a Raft majority will hold, and on the suspicion that a partition will cause in classic 3PC.
bool waits_for_repair(World& world, NodeId node, const Xid& xid);
// Every branch that has an instance at a node that is up. None when this moment is no cut.
std::vector<checks::BlockedLabel> label_branches(World& world);

}  // namespace indoubt::simulation
