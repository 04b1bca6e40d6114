// SPDX-License-Identifier: GPL-3.0-or-later
// Writes a lesson file. Internal to the library.
#pragma once
#include <span>
#include <string>

#include "lessons/course/lesson.h"

namespace indoubt::lessons {

// The lesson's first `pages` pages with their texts in the lesson's language, and then a page without a caption for each further move.
std::string write_lesson(const Lesson& lesson, std::size_t pages, std::span<const simulation::PlannedMove> further_moves);

}  // namespace indoubt::lessons
