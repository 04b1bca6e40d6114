// SPDX-License-Identifier: GPL-3.0-or-later
// The labels and descriptions of the stepper's moves, for buttons and captions. Internal to simulation.
#pragma once
#include <span>
#include <string>

#include "verify/simulation/stepper.h"

namespace indoubt::simulation {

// What the text of a move depends on, besides the move itself.
struct MoveFacts {
    std::string payment;                // its reference, if the scenario has several payments
    std::string ordered_payment;        // the reference of the payment that an operator acts on
    bool again = false;                 // the message was delivered before
    bool partitioned = false;           // before the move
    Text message;                       // its kind, with the ballot of Paxos
    Text purpose;                       // of a Raft message
    Text records;                       // that a sync writes to disk
    const PlannedStep* step = nullptr;  // that a `step` or `pay` move takes
};

// Fills the label and the description.
void name_move(OfferedMove& offered, const MoveFacts& facts, const World& world);
// Adds the result of the move to its description: the vote that was cast, or a crash that a fault rule caused.
void tell_outcome(OfferedMove& made, const MoveFacts& facts, std::span<const Event> caused, const World& world);

}  // namespace indoubt::simulation
