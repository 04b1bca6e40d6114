// SPDX-License-Identifier: GPL-3.0-or-later
// The lesson commands that work with a whole class.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_lesson_serve(CLI::App& lesson, Context& context);

// Grades every file below the folder. `challenge` and `csv_file` may be empty.
void mark_solutions(Context& context, const std::string& folder, const std::string& challenge, const std::string& csv_file);

}  // namespace indoubt::cli
