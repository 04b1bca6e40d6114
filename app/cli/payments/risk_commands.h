// SPDX-License-Identifier: GPL-3.0-or-later
// risk load|list|try, and tx mark.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_risk_commands(CLI::App& app, Context& context);  // Call it after the group `tx` has been added.

// "score 60, review: large +40, night +20"
std::string risk_summary(const events::Assessment& assessment);

}  // namespace indoubt::cli
