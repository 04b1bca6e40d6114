// SPDX-License-Identifier: GPL-3.0-or-later
// Bookmarks and moves as text that can stand in a URL.
#pragma once
#include "lessons/course/player.h"

namespace indoubt::lessons {

std::string bookmark_text(const Player& player);
// `player` may be at any place in the bookmark's lesson.
base::Result<Bookmark> parse_bookmark(const Player& player, const std::string& text);

std::string move_token(const simulation::PlannedMove& move);
base::Result<simulation::PlannedMove> parse_move_token(const Lesson& lesson, const std::string& text);

}  // namespace indoubt::lessons
