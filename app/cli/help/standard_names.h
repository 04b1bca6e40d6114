// SPDX-License-Identifier: GPL-3.0-or-later
// Aliases for renamed commands and options. Commands register their standard names only, so help, manual pages and completions
// never show an alias. The names of earlier releases are translated before the command line is parsed.
#pragma once
#include <CLI/CLI.hpp>
#include <string>
#include <vector>

namespace indoubt::cli {

// Returns the command line with each alias replaced by its standard name. The first word is the program's name.
// Option values and positional arguments are never changed.
std::vector<std::string> with_standard_names(const CLI::App& program, std::vector<std::string> words);

}  // namespace indoubt::cli
