// SPDX-License-Identifier: GPL-3.0-or-later
// Plays a whole lesson as a test.
#pragma once
#include <cstdint>
#include <vector>

#include "lessons/course/lesson.h"

namespace indoubt::lessons {

struct CheckedPage {
    Text caption;
    std::vector<Text> moves;  // a sentence for each, default moves included
    std::vector<simulation::ExpectationResult> expectations;
};

struct LessonCheck {
    std::vector<CheckedPage> pages;
    std::vector<std::string> violated;  // the names of the invariants that do not hold at the end, expected or not
    // Failed expectations, unexpected violations, faults that never fired and the grade of a solution, as "NAME:LINE:COLUMN: cause". Empty:
    // the lesson passes.
    std::vector<Text> failures;
    bool graded = false;  // The lesson is a solution.
    std::uint64_t trace_hash = 0;
};

// It fails as Player::start does.
base::Result<LessonCheck> check_lesson(const Lesson& lesson);

}  // namespace indoubt::lessons
