// SPDX-License-Identifier: GPL-3.0-or-later
// What the account commands share.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_open_account(CLI::App& account, Context& context);
void add_account_import(CLI::App& account, Context& context);
void add_account_changes(CLI::App& account, Context& context);

// Adds --overdraft, --min-balance, --max-balance and --daily-limit. An overdraft is stored in `minimum` as a negative amount.
void add_account_limits(CLI::App& command, std::string& minimum, std::string& maximum, std::string& daily_limit);

// Parses a limit. As a minimum balance, "-500.00" is an overdraft limit.
base::Result<std::int64_t> typed_bound(const std::string& written, base::Currency currency, bool is_minimum);

// The account's non-default settings; empty if there are none.
std::string settings_text(const view::AccountRow& row);
std::string available_text(const view::AccountRow& row);
// Reports which accounts of a list lack their opening balance, and what to do about it.
void tell_unopened(Context& context, const std::vector<view::AccountRow>& accounts);

// Oldest first. A failed query is reported on stderr, and the postings are still shown.
std::vector<view::GivenOrder> account_changes(Context& context, client::OperatorClient& client, const view::AccountRow& row);
std::string change_text(const view::GivenOrder& change);
Json changes_json(const std::vector<view::GivenOrder>& changes);

}  // namespace indoubt::cli
