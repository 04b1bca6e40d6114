// SPDX-License-Identifier: GPL-3.0-or-later
// Writes to standard error without waiting for a reader that has stopped reading. Thread-safe.
#pragma once
#include <string_view>

namespace indoubt::base {

// `line` ends with a line feed. While the output is full, lines are dropped, and the next one that fits says how many.
void write_diagnostic(std::string_view line);

}  // namespace indoubt::base
