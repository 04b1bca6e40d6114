// SPDX-License-Identifier: GPL-3.0-or-later
// What the advisor (engine/commit/advisor.h) may rest on, read from the fold: one durable fact per node, what a quorum has accepted, and whether
// each node can be reached now. The only bridge from the view to the rules: panes, the command line and the explorer, which proves
// the advice (verify/simulation/explore/advisor_check.h), all go through it. Any thread.
#pragma once
#include <vector>

#include "engine/commit/advisor.h"
#include "events/stake.h"
#include "view/fold/rows.h"

namespace indoubt::advice {

bool reached(const view::View& view, base::NodeId node);
commit::Fact coordinator_fact(const view::View& view, const view::Transaction& transaction);
commit::Fact branch_fact(const view::View& view, const view::Transaction& transaction, const view::Branch& branch);
// The coordinator first, then the branches in the order of enrolment.
std::vector<commit::Reading> readings_of(const view::View& view, const view::Transaction& transaction);
// Who keeps the decision beside the coordinator, and what they have accepted; size 0: nobody does.
commit::Quorum quorum_of(const view::View& view, const view::Transaction& transaction);
commit::Advice advise(const view::View& view, const view::Transaction& transaction);

// What was forced against an outcome that evidence already proves: damage for certain, though it is recorded as such only once
// the forced branch hears the decision.
struct ForcedAgainst {
    events::Outcome proved = events::Outcome::none;
    std::vector<base::NodeId> branches;  // empty: nothing contradicts
    events::Sums stake;
};
ForcedAgainst forced_against(const view::View& view, const view::Transaction& transaction);

}  // namespace indoubt::advice
