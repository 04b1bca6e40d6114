// SPDX-License-Identifier: GPL-3.0-or-later
// The commands that connect the cluster to other systems through events and queues.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_subscription_commands(CLI::App& app, Context& context);
void add_publish_command(CLI::App& app, Context& context);
void add_consume_command(CLI::App& app, Context& context);

}  // namespace indoubt::cli
