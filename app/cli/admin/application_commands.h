// SPDX-License-Identifier: GPL-3.0-or-later
// The application commands, which manage the tokens that are bound to accounts.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_application_commands(CLI::App& app, Context& context);

}  // namespace indoubt::cli
