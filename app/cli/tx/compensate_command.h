// SPDX-License-Identifier: GPL-3.0-or-later
// tx compensate: what would make good a branch that was forced against the decision, and the order to book it.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_compensate(CLI::App* tx, Context& context);

}  // namespace indoubt::cli
