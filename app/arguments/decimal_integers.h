// SPDX-License-Identifier: GPL-3.0-or-later
// CLI11 reads "010" as an octal number and rejects "08". Both programs read them as decimal numbers instead.
#pragma once
#include <CLI/CLI.hpp>

namespace indoubt::arguments {

// Call it after all commands and options have been added.
void read_integers_as_decimal(CLI::App& command);

}  // namespace indoubt::arguments
