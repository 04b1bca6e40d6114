// SPDX-License-Identifier: GPL-3.0-or-later
// account open: a new account, or one whose opening was lost with its node's records.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_open_account(CLI::App& account, Context& context);
// Beside a list of accounts: which of them lack what they were opened with, and what to do.
void tell_unopened(Context& context, const std::vector<view::AccountRow>& accounts);

}  // namespace indoubt::cli
