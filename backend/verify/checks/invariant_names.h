// SPDX-License-Identifier: GPL-3.0-or-later
// The names of the invariants on screens. Files and JSON use CheckResult::name.
#pragma once
#include <string_view>

#include "base/text.h"

namespace indoubt::checks {

// "Consistency" for "TCConsistent". An unknown name is returned as it is.
inline Text invariant_title(std::string_view name) {
    if (name == "TCConsistent") return msg("Consistency");
    if (name == "Stability") return msg("Stability");
    if (name == "Commit validity") return msg("Commit validity");
    if (name == "Abort validity") return msg("Abort validity");
    if (name == "Non-triviality") return msg("Non-triviality");
    if (name == "Log before send") return msg("Log before send");
    if (name == "No unilateral exit") return msg("No unilateral exit");
    if (name == "PA forgetting") return msg("Forgetting a commit");
    if (name == "PC forgetting") return msg("Forgetting an abort");
    if (name == "Locks") return msg("Locks");
    if (name == "Exactly once") return msg("Exactly once");
    if (name == "Conservation") return msg("Conservation");
    if (name == "Skeen") return msg("3PC commit rule");
    if (name == "Quorum 3PC") return msg("3PC quorums");
    if (name == "Paxos") return msg("Paxos");
    if (name == "Raft") return msg("Raft");
    if (name == "Blocked label") return msg("Blocked label");
    if (name == "Heuristic accounting") return msg("Heuristic accounting");
    if (name == "Liveness") return msg("Liveness");
    if (name == "Determinism") return msg("Determinism");
    if (name == "Parked payments") return msg("Scheduled payments");
    if (name == "Account bounds") return msg("Account bounds");
    if (name == "Positions") return msg("Positions");
    if (name == "Windows") return msg("Settlement windows");
    if (name == "Money at the agent") return msg("Agent balances");
    if (name == "Follow-ups") return msg("Follow-ups");
    if (name == "Audit total") return msg("Audit total");
    if (name == "Saga result") return msg("Saga result");
    if (name == "Saga end") return msg("Saga end");
    return base::verbatim(name);
}

}  // namespace indoubt::checks
