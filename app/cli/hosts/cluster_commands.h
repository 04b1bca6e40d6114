// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl cluster`: the commands for a cluster on several hosts.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_cluster_commands(CLI::App& app, Context& context);
void add_cluster_apply(CLI::App& group, Context& context);
void add_cluster_check(CLI::App& group, Context& context);
void add_cluster_share(CLI::App& group, Context& context);
void add_cluster_demo(CLI::App& group, Context& context);

}  // namespace indoubt::cli
