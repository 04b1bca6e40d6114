// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtd --config FILE`: one option a line, as `name = value`, or only the name for a flag.
#pragma once
#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "base/result.h"

namespace indoubt {

// Returns the file's options as arguments, without those that `app` has already parsed. An error names the line.
base::Result<std::vector<std::string>> read_option_file(const std::string& path, const CLI::App& app);

}  // namespace indoubt
