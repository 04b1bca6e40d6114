// SPDX-License-Identifier: GPL-3.0-or-later
// Generates manual pages in roff.
#pragma once
#include <string>
#include <vector>

#include "cli/help/help_text.h"

namespace indoubt::cli {

// The first of `helps` is the program's own, the others are its commands'. `others` lists related pages, such as "indoubt(1)".
std::string man_page(const std::string& program, const std::vector<HelpText>& helps, const std::vector<std::string>& others);

// indoubt-filter(7): every field of the filter language and its values, generated from the language's definition.
std::string filter_man_page();

}  // namespace indoubt::cli
