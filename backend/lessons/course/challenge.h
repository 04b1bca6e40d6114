// SPDX-License-Identifier: GPL-3.0-or-later
// Grades a student's moves in a challenge, and saves them as a solution file.
#pragma once
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "lessons/course/player.h"

namespace indoubt::lessons {

struct RestrictedMove {
    std::string_view name;
    simulation::PlannedMove::Kind kind;
};
// The moves that a challenge must allow, except as a default move, a vote of YES, a true report, or a drop at a node that is down.
inline constexpr auto restricted_moves = [] {
    using enum simulation::PlannedMove::Kind;
    return std::to_array<RestrictedMove>({{"crash", crash},
                                          {"restart", restart},
                                          {"partition", partition},
                                          {"heal", heal},
                                          {"report", report},
                                          {"drop", drop},
                                          {"duplicate", duplicate},
                                          {"vote", vote},
                                          {"order", order},
                                          {"pay", pay}});
}();

// The reasons why the player's run does not solve its lesson's challenge. Empty: it does.
//
// The run is played to its end without further failures, and the goal is judged. Unless the goal is a violated invariant, every failure
// is then repaired, after which all invariants must hold and no forced outcome may contradict a decision.
std::vector<Text> grade(const Player& player);

std::string solution_text(const Player& player);

}  // namespace indoubt::lessons
