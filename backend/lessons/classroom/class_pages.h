// SPDX-License-Identifier: GPL-3.0-or-later
// The classroom's pages outside a lesson, and its results.
#pragma once
#include "base/csv_writer.h"
#include "lessons/classroom/controls.h"
#include "lessons/classroom/join_address.h"
#include "lessons/classroom/roster.h"
#include "lessons/course/topics.h"

namespace indoubt::lessons {

using Course = std::vector<Player>;  // Each one is at its first page.

std::vector<Topic> topics_of(const Course& course);

std::string join_page(const Controls& out);
std::string student_page(const Controls& out, const Course& course, const Student& student);
std::string trainer_page(const Controls& out, const Course& course, const Roster& roster, const JoinAddress& address);

// One row for each student, with the sums, each challenge and each question.
std::string results_csv(const Course& course, const Roster& roster, const base::CsvStyle& style);

}  // namespace indoubt::lessons
