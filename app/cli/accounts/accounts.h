// SPDX-License-Identifier: GPL-3.0-or-later
// What the account commands share.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_open_account(CLI::App& account, Context& context);
void add_account_changes(CLI::App& account, Context& context);

// Adds --overdraft, --min-balance, --max-balance and --daily-limit. An overdraft is stored in `minimum` as a negative amount.
void add_account_limits(CLI::App& command, std::string& minimum, std::string& maximum, std::string& daily_limit);

// "-500.00" is a credit line where a floor is asked for.
base::Result<std::int64_t> typed_bound(const std::string& written, base::Currency currency);

// What is special about an account; empty: nothing is.
std::string settings_text(const view::AccountRow& row);
std::string available_text(const view::AccountRow& row);
// Beside a list of accounts: which of them lack what they were opened with, and what to do.
void tell_unopened(Context& context, const std::vector<view::AccountRow>& accounts);

// Oldest first. What cannot be asked is said on stderr: the bookings are shown all the same.
std::vector<view::GivenOrder> account_changes(Context& context, client::OperatorClient& client, const view::AccountRow& row);
std::string change_text(const view::GivenOrder& change);
Json changes_json(const std::vector<view::GivenOrder>& changes);

}  // namespace indoubt::cli
