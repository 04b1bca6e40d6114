// SPDX-License-Identifier: GPL-3.0-or-later
// A lesson as one HTML file that needs no network: a diagram and a caption for each page, and questions that hide their answers until
// asked.
#pragma once
#include <string>
#include <vector>

#include "lessons/course/lesson.h"

namespace indoubt::lessons {

// `catalog` translates everything except the lesson's own texts. Null: English (see built_in_catalog.h). It fails if the lesson cannot be
// played.
base::Result<std::string> lesson_html(const Lesson& lesson, const base::Catalog* catalog);
// The same for several lessons, after a table of contents. The built-in course is in the order of its topics.
base::Result<std::string> course_html(const std::vector<Lesson>& lessons, const base::Catalog* catalog);

}  // namespace indoubt::lessons
