// SPDX-License-Identifier: GPL-3.0-or-later
// What records say of an account, and what lists show of it: the same settings. Whoever adds one finds here where it is copied.
#pragma once
#include <string_view>
#include <vector>

#include "base/text.h"
#include "view/fold/view.h"

namespace indoubt::view {

// With its balance, and its full name for its number: a line that named a bank apart would be another account's.
events::AccountLine line_of(const AccountRow& row);
// All settings but the bank, which only some lines know.
void set_line(AccountRow& row, const events::AccountLine& line);
bool has_settings(const AccountRow& row, const events::AccountLine& line);

std::vector<std::string_view> aliases_of(std::string_view aliases);

// What is special about it, one after another with "; " between them: "frozen; credit line 500.00 EUR".
Text settings_words(const events::AccountLine& line);

}  // namespace indoubt::view
