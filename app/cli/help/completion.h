// SPDX-License-Identifier: GPL-3.0-or-later
// Shell completion for commands, options and enumerated option values. Anything else completes to file names.
#pragma once
#include <string>
#include <vector>

#include "cli/help/help_text.h"

namespace indoubt::cli {

// The first of `helps` is the program's own, the others are its commands'. `shell`: bash, zsh or fish.
std::string completion(const std::string& shell, const std::string& program, const std::vector<HelpText>& helps);

}  // namespace indoubt::cli
