// SPDX-License-Identifier: GPL-3.0-or-later
// participant compare, rebook and accept: the store of a participant's external accounts against its log.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_store_commands(CLI::App& participant, Context& context);

}  // namespace indoubt::cli
