// SPDX-License-Identifier: GPL-3.0-or-later
// manual, completion: what man(1) and the shells know of the programs.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

// After every command is there.
void add_manual_commands(CLI::App& program, Context& context);

}  // namespace indoubt::cli
