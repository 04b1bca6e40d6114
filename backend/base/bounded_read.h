// SPDX-License-Identifier: GPL-3.0-or-later
// Reads files and standard input with a size limit, so that a huge file or an endless device is rejected before it fills the memory.
// Errors: NOT_FOUND if the input cannot be opened or read, INVALID_ARGUMENT if it is a directory or too large. Blocking; any thread.
#pragma once
#include <cstddef>
#include <string>

#include "base/result.h"

namespace indoubt::base {

Result<std::string> read_file(const std::string& path, std::size_t bytes_max);

// `name` identifies the input in error messages, for example "standard input".
Result<std::string> read_to_end(int descriptor, const std::string& name, std::size_t bytes_max);

// Reads one line and nothing beyond it. The result has no line feed, and is empty at the end of the input.
Result<std::string> read_line(int descriptor, const std::string& name, std::size_t bytes_max);

}  // namespace indoubt::base
