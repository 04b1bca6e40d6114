// SPDX-License-Identifier: GPL-3.0-or-later
// Copies account settings between log records (AccountLine) and list rows (AccountRow). A new setting must be added here.
#pragma once
#include <string_view>
#include <vector>

#include "base/text.h"
#include "view/fold/rows.h"

namespace indoubt::view {

// Includes the balance. The number is the account's full name, because a line with a separate bank would identify another account.
events::AccountLine line_of(const AccountRow& row);
// Copies all settings except the bank, which only some lines have.
void set_line(AccountRow& row, const events::AccountLine& line);
bool has_settings(const AccountRow& row, const events::AccountLine& line);

std::vector<std::string_view> aliases_of(std::string_view aliases);

// The account's special settings, separated by "; ": "frozen; credit line 500.00 EUR".
Text settings_words(const events::AccountLine& line);

}  // namespace indoubt::view
