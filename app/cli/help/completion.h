// SPDX-License-Identifier: GPL-3.0-or-later
// What a shell offers at the Tab key: commands, options, and the values that an option lists; else file names.
#pragma once
#include <string>
#include <vector>

#include "cli/help/help_text.h"

namespace indoubt::cli {

// The first of `helps` is the program's own, the others are its commands'. `shell`: bash, zsh or fish.
std::string completion(const std::string& shell, const std::string& program, const std::vector<HelpText>& helps);

}  // namespace indoubt::cli
