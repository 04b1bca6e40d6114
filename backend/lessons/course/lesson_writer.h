// SPDX-License-Identifier: GPL-3.0-or-later
// Writes a lesson file. Internal to the library.
#pragma once
#include <span>
#include <string>

#include "lessons/course/lesson.h"
#include "verify/simulation/stepper.h"

namespace indoubt::lessons {

// The pages that the run has passed, with their texts in the lesson's language, and then a page without a caption for each further move.
// `page_ends` has the number of moves up to the end of each passed page.
std::string write_lesson(const Lesson& lesson, std::span<const std::size_t> page_ends, const simulation::Stepper& run);

}  // namespace indoubt::lessons
