// SPDX-License-Identifier: GPL-3.0-or-later
// The file that a lesson was read from. Internal to the library.
#pragma once
#include <memory>

#include "lessons/course/lesson.h"
#include "lessons/course/text_file.h"

namespace indoubt::v1 {
class Lesson;
class Scenario_Expectation;
}  // namespace indoubt::v1

namespace indoubt::lessons {

struct LessonSource {
    TextFile file;
    std::shared_ptr<const v1::Lesson> message;  // of a scenario file: only the pages' expectations
    bool is_scenario = false;
};

// "NAME:LINE:COLUMN: cause". `path` is in terms of a lesson file, also if the lesson was made from a scenario file.
// What has no place in a scenario file, such as a page, is reported as "NAME: cause".
Text locate(const Lesson& lesson, FieldPath path, const Text& cause);

Text move_limit_text();

// Why the expectation, or a part of it, would never be judged. Empty: all of it is judged.
Text why_not_judged(const v1::Scenario_Expectation& given);

// The name of a file without its folder and its suffix.
std::string lesson_name(const std::string& path);

// Appends a page to the challenge for each move of the solution.
base::Result<Lesson> with_solution(Lesson challenge, const Lesson& solution);

// The lesson that plays a scenario file to its end.
base::Result<Lesson> lesson_of_scenario(const v1::Scenario& scenario, const TextFile& file, const std::string& name);

}  // namespace indoubt::lessons
