// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the heartbeats, retries and timeouts of a run that have no effect, so that a diagram can leave them out.
#pragma once
#include <cstddef>
#include <set>

#include "verify/simulation/stepper.h"

namespace indoubt::lessons {

struct Folding {
    std::set<std::size_t> moves;  // Indexes into the history.
    std::set<std::size_t> sends;  // Indexes into the trace.
};

// A message is kept if it is the first of its kind to be sent, delivered or lost since the last failure or repair, or if it leads to
// something that is kept.
Folding fold_repetitions(const simulation::Stepper& stepper, bool keep_last_move);

// Also folds inquiries, and messages to a node that is down. Returns the number of moves without the clean-up after the last outcome.
std::size_t fold_to_main_events(const simulation::Stepper& stepper, Folding& folding);

}  // namespace indoubt::lessons
