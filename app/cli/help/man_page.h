// SPDX-License-Identifier: GPL-3.0-or-later
// Manual pages for man(1), in its own markup.
#pragma once
#include <string>
#include <vector>

#include "cli/help/help_text.h"

namespace indoubt::cli {

// The first of `helps` is the program's own, the others are its commands'. `others`: pages to look at too, "indoubt(1)".
std::string man_page(const std::string& program, const std::vector<HelpText>& helps, const std::vector<std::string>& others);

// indoubt-filter(7): every field of the filter language and what it takes, as the language itself has them.
std::string filter_man_page();

}  // namespace indoubt::cli
