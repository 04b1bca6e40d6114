// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl participant`: the commands for a service or database that keeps a participant's accounts.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_participant_commands(CLI::App& app, Context& context);

}  // namespace indoubt::cli
