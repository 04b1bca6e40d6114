// SPDX-License-Identifier: GPL-3.0-or-later
// The commands that build on scheduled payments.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

void add_story_commands(CLI::App& app, Context& context);
void add_review_commands(CLI::App& app, Context& context);
void add_loan_commands(CLI::App& app, Context& context);
void add_securities_commands(CLI::App& app, Context& context);

// Waits briefly for the outcome of a stored payment that is due, and returns its last known state.
client::ParkedPayment await_outcome(client::OperatorClient& client, client::ParkedPayment stored);
void print_scheduled(const client::ParkedPayment& scheduled);
void print_scheduled_table(const std::vector<client::ParkedPayment>& payments);

}  // namespace indoubt::cli
