// SPDX-License-Identifier: GPL-3.0-or-later
// The topics of the built-in course. Their order, and that of the lessons within each, is the suggested path.
#pragma once
#include <string_view>
#include <vector>

#include "base/text.h"
#include "lessons/course/lesson.h"

namespace indoubt::lessons {

struct Topic {
    Text title;
    unsigned minutes = 0;
    std::vector<const Lesson*> lessons;  // They point into the argument of by_topic().
};

// Groups the result of course(). Any other list is a trainer's own choice, and stays in its order, as one topic without a title.
std::vector<Topic> by_topic(const std::vector<const Lesson*>& lessons);
std::vector<Topic> by_topic(const std::vector<Lesson>& lessons);

std::vector<std::string_view> suggested_path();  // the names of all built-in lessons
Text path_advice();                              // where a newcomer starts

}  // namespace indoubt::lessons
