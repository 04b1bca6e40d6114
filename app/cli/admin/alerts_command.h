// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <optional>

#include "cli/common/context.h"
#include "cli/common/json.h"

namespace indoubt::cli {

// Prints the current problems, or with --json returns them, and sets the exit code. Empty after Context::fail().
std::optional<Json> report_alerts(Context& context, client::OperatorClient& client, const client::ClusterInfo& info);

}  // namespace indoubt::cli
