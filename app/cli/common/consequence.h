// SPDX-License-Identifier: GPL-3.0-or-later
// What is known about a payment's decision, and the consequence of forcing an outcome at one branch.
#pragma once
#include <string>

#include "events/stake.h"
#include "view/fold/transaction.h"

namespace indoubt::cli {

// The evidence for the decision, as text. See view/fold/outcomes/decision_record.h for what proves a decision.
struct Proof {
    events::Outcome outcome = events::Outcome::none;
    std::string text;
};
Proof proof_of(const view::Transaction& tx);

// The consequence of forcing this outcome at this branch. It must be read before forcing, because it cannot be determined afterwards.
struct Consequence {
    Proof proof;
    events::Sums stake;
    bool commit = false;
    base::NodeId branch;
    Text exposed = {};  // as in advice::Wrong

    bool contradicts() const { return proof.outcome == (commit ? events::Outcome::abort : events::Outcome::commit); }
    std::string text() const;
};

}  // namespace indoubt::cli
