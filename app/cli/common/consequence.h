// SPDX-License-Identifier: GPL-3.0-or-later
// What is known of a payment's decision, and what forcing an outcome at one branch means by it.
#pragma once
#include <string>

#include "events/stake.h"
#include "view/fold/transaction.h"

namespace indoubt::cli {

// How the decision is known, in words. What proves one: view/fold/outcomes/decision_record.h.
struct Proof {
    events::Outcome outcome = events::Outcome::none;
    std::string text;
};
Proof proof_of(const view::Transaction& tx);

// What forcing this outcome at this branch means by what is known just before it. Read before: afterwards it is too late to know.
struct Consequence {
    Proof proof;
    events::Sums stake;
    bool commit = false;
    base::NodeId branch;

    bool contradicts() const { return proof.outcome == (commit ? events::Outcome::abort : events::Outcome::commit); }
    std::string text() const;
};

}  // namespace indoubt::cli
