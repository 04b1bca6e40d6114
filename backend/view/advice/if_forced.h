// SPDX-License-Identifier: GPL-3.0-or-later
// What is wrong with the money if an outcome is forced and the decision is the other one. Whoever asks for it, whoever approves it, the
// preview and the command line read the same amount here, with its sign. Any thread.
#pragma once
#include <vector>

#include "events/stake.h"
#include "view/fold/transaction.h"

namespace indoubt::advice {

// An outcome that somebody would force at these branches. Without one only what was forced already counts.
struct Forcing {
    events::Outcome outcome = events::Outcome::none;
    std::vector<base::NodeId> at;
};

// What the branch does whatever is decided; none: it follows the decision.
events::Outcome fixed_outcome(const view::Transaction& payment, const view::Branch& branch, const Forcing& forcing);

struct Wrong {
    std::vector<base::NodeId> branches;  // they do the opposite of the decision
    events::Sums differs;                // the legs that are booked then, together: above 0 is too much; without currencies that agree
    events::Sums stake;                  // what these branches would have moved, or should not have
    bool none() const { return branches.empty() && differs.empty(); }
};
Wrong wrong_after(const view::Transaction& payment, events::Outcome decision, const Forcing& forcing);

}  // namespace indoubt::advice
