// SPDX-License-Identifier: GPL-3.0-or-later
// account locks: who waits behind whose lock.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_account_locks(CLI::App& account, Context& context);

}  // namespace indoubt::cli
