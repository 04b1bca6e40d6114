// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/checks/rules.h"

namespace indoubt::checks {

bool concerns(std::string_view invariant, std::string_view protocol) {
    const Rules& rules = rules_of(protocol);
    if (invariant == "PA forgetting") return rules.acks_commit;
    if (invariant == "PC forgetting") return rules.acks_abort;
    if (invariant == "Paxos") return rules.acceptors;
    if (invariant == "Raft") return rules.replicates;
    if (invariant == "Skeen") return rules.termination == Rules::sites;
    if (invariant == "Quorum 3PC") return rules.termination == Rules::quorum || rules.termination == Rules::elected;
    return true;
}

}  // namespace indoubt::checks
