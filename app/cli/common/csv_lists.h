// SPDX-License-Identifier: GPL-3.0-or-later
// Lists as CSV, with the same cells as what the console saves.
#pragma once
#include <string>
#include <vector>

#include "cli/common/context.h"

namespace indoubt::cli {

// The newest `most` matches, in bounded memory; 0: all of them.
void print_payments_csv(Context& context, client::OperatorClient& client, const std::string& filter, std::size_t most,
                        view::Scope scope = view::Scope::attempts);
void print_accounts_csv(Context& context, const std::vector<view::AccountRow>& accounts);
// Prints the events already found, and all matches in the whole history.
void print_events_csv(Context& context, client::OperatorClient& client, const std::vector<events::Event>& events);
void print_all_events_csv(Context& context, client::OperatorClient& client, const std::string& filter);

}  // namespace indoubt::cli
