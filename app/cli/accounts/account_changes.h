// SPDX-License-Identifier: GPL-3.0-or-later
// account set|freeze|unfreeze|close: what may happen to an account, with a reason that its history keeps.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_account_changes(CLI::App& account, Context& context);

// Adds --overdraft, --min-balance, --max-balance and --daily-limit. An overdraft is stored in `minimum` as a negative amount.
void add_account_limits(CLI::App& command, std::string& minimum, std::string& maximum, std::string& daily_limit);

// "-500.00" is a credit line where a floor is asked for.
base::Result<std::int64_t> typed_bound(const std::string& written, base::Currency currency);

// What is special about an account; empty: nothing is.
std::string settings_text(const view::AccountRow& row);
std::string available_text(const view::AccountRow& row);

}  // namespace indoubt::cli
