// SPDX-License-Identifier: GPL-3.0-or-later
// A second run to set beside the player's, and the figures in which two runs differ.
#pragma once
#include "lessons/course/player.h"

namespace indoubt::lessons {

struct Comparison {
    Text first_title, second_title;  // "Two-phase commit", "Three-phase commit"; "Before undo", "After undo"
    simulation::Stepper first, second;
};

// The same payments and failures under the player's protocol and under another one. Both runs have the failures up to the player's last
// move, and then play on without further ones. Moves belong to one protocol, so an error says when the failures cannot be carried over.
base::Result<Comparison> compare_with_protocol(const Player& player, const std::string& protocol);
// The run before the latest series of undos, and the player's run, both played on without further failures.
base::Result<Comparison> compare_with_undone(const Player& player);

struct ComparisonRow {
    Text name, first, second;
};
// Outcomes, time in doubt, balances, messages and forced writes.
std::vector<ComparisonRow> comparison_rows(const Comparison& comparison);
// The figures of one run that its diagram does not show, as one line.
Text run_summary(const simulation::Stepper& run);

}  // namespace indoubt::lessons
