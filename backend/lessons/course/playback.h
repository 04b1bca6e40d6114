// SPDX-License-Identifier: GPL-3.0-or-later
// Makes a stepper's default moves up to some point. No function here takes a run beyond `lesson_moves_max` moves.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "verify/simulation/stepper.h"

namespace indoubt::lessons {

// The values of a page's `until` that are not filters.
inline constexpr std::string_view until_quiet = "quiet", until_end = "end";

std::vector<simulation::PlannedMove> moves_of(const simulation::Stepper& stepper);

// A new run with these moves, whose default moves include suspicion.
base::Result<simulation::Stepper> replayed(const simulation::ScenarioPlan& plan, const std::vector<simulation::PlannedMove>& moves);

// Whether only a file can make this move, such as a crash with a disk that loses synced records. The protocols need not survive those.
bool needs_a_file(const simulation::Stepper& stepper, const simulation::PlannedMove& move);

// No vote, sync, delivery or failure report is pending. Only timers and the scenario's later steps are left.
bool is_quiet(const simulation::Stepper& stepper);
// No participant is in the middle of a payment. Until then, one bank may have posted its leg and another not, so that the total of all
// accounts differs for a good reason.
bool all_branches_finished(const simulation::Situation& situation);
// The violated invariants, as screens name them. The checker of abort validity wants the deciding node's own timeout, but in textbooks a
// participant's timeout also justifies an abort, so that violation is left out after one. The checker of conservation counts money as soon
// as COMMIT is decided, so its violation is shown only once a total has changed or all branches have finished.
std::vector<Text> violations_to_show(const simulation::Stepper& stepper);
// Makes one pending move. False: the run is quiet.
bool play_pending(simulation::Stepper& stepper);
void play_until_quiet(simulation::Stepper& stepper);

// What to do when the default move is the scenario's next step.
enum class Steps : std::uint8_t { take, stop_before };
// Plays until no default move is left. The stepper gives up on timers that make no progress, so a blocked run ends too.
void play_to_end(simulation::Stepper& stepper, Steps steps);

// Plays until an event at or after `first_event` in the trace matches the filter. An error says why none does.
base::Result<> play_until_event(simulation::Stepper& stepper, const std::string& filter, std::size_t first_event);

}  // namespace indoubt::lessons
