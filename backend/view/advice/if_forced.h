// SPDX-License-Identifier: GPL-3.0-or-later
// The discrepancy that results if an outcome is forced and the decision is the opposite. The requester, the approver, the preview and the
// command line all take the same signed amount from here. Any thread.
#pragma once
#include <vector>

#include "events/stake.h"
#include "view/fold/transaction.h"

namespace indoubt::advice {

// An outcome that an operator would force at these branches. Without one, only outcomes that were already forced count.
struct Forcing {
    events::Outcome outcome = events::Outcome::none;
    std::vector<base::NodeId> at;
};

// The outcome of the branch regardless of the decision; none: it follows the decision.
events::Outcome fixed_outcome(const view::Transaction& payment, const view::Branch& branch, const Forcing& forcing);

struct Wrong {
    std::vector<base::NodeId> branches;  // their outcome contradicts the decision
    events::Sums differs;                // the sum of the legs booked in that case; positive: a surplus; balanced currencies are omitted
    events::Sums stake;                  // what these branches would have moved, or should not have
    Text exposed = {};  // of a trade or an exchange: who has given one leg without receiving the other; empty if nobody has
    bool none() const { return branches.empty() && differs.empty(); }
};
Wrong wrong_after(const view::Transaction& payment, events::Outcome decision, const Forcing& forcing);

}  // namespace indoubt::advice
