// SPDX-License-Identifier: GPL-3.0-or-later
// A lesson file (proto/indoubt/v1/lesson.proto), read and checked.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "verify/simulation/scenario_plan.h"

namespace indoubt::lessons {

struct Answer {
    std::string text, why;
    bool correct = false;
};

struct Question {
    std::string ask;
    std::vector<Answer> answers;
};

// A page makes its moves, then default moves until an event matches `until`, and then shows its caption.
struct Page {
    std::string id, say, until;
    std::vector<simulation::PlannedMove> moves;
    std::optional<Question> question;
    std::vector<simulation::PlannedExpectation> expectations;
};

struct Lesson {
    std::string name;  // "coordinator-crash"; of a file: its name without the suffix
    std::string title, summary;
    std::string language;      // of the texts: "en" or "zh_CN"
    std::string compare_with;  // a protocol; may be empty
    unsigned minutes = 0;      // suggested time in class; 0: not given
    simulation::ScenarioPlan scenario;
    std::vector<Page> pages;  // at least one
};

// Reads a lesson or a scenario. A scenario becomes a lesson that plays it to its end. Errors start with "NAME:LINE:COLUMN: ".
base::Result<Lesson> parse_lesson(std::string_view textproto, const std::string& file_name);
// A lesson of the built-in course, or else a lesson or scenario file. Its translation is used if there is one.
base::Result<Lesson> open_lesson(const std::string& name_or_path, const std::string& language = "en");
// The built-in course, in teaching order.
std::vector<Lesson> course(const std::string& language = "en");

}  // namespace indoubt::lessons
