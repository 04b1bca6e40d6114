// SPDX-License-Identifier: GPL-3.0-or-later
// The commands for statements and reconciliation.
#pragma once
#include <span>

#include "cli/common/context.h"
#include "client/books/period.h"
#include "payments/statements/statement.h"

namespace indoubt::cli {

void add_account_statement(CLI::App& account, Context& context);
void add_books_commands(CLI::App& app, Context& context);
void add_period_options(CLI::App& command, books::Period& period);
void add_reconcile_command(CLI::App& app, Context& context);
void add_difference_commands(CLI::App& app, Context& context);

Json difference_json(const statements::DifferenceRow& row);
void print_differences(std::span<const statements::DifferenceRow> rows);
void warn_of_missing_differences(Context& context, const statements::DifferenceList& list);

}  // namespace indoubt::cli
