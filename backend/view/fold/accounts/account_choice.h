// SPDX-License-Identifier: GPL-3.0-or-later
// Resolves an account number to an account. An IBAN identifies one account. Any other number can exist at every bank, and the ledger names
// such accounts NUMBER@BANK. An account that was opened without a bank is named by its number alone. It belongs to the bank that was set
// for it or, until one is set, to its participant (service/payments/account_banks.h). Pure functions that read the view's current state.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "view/fold/rows.h"

namespace indoubt::view {

// Every account with that number, whatever its bank, at one participant (`node` empty: at all of them). If there is none, the account that
// has it as an alias, such as a phone number.
std::vector<AccountRow> accounts_of(const View& view, NodeId node, std::string_view number);

// Whether this is an IBAN that is spelt differently from the ledger's form, and no account there was opened with that spelling.
bool is_other_spelling(const View& view, NodeId node, const std::string& number);

// The banks that an account may belong to. There are several if payments to it have named different banks.
std::vector<std::string> banks_of(const AccountRow& row);

// The name with its bank, if known. It identifies the account in output and in commands, even if other accounts have the same number.
std::string full_name(const AccountRow& row);

struct ChosenAccount {
    std::optional<AccountRow> row;  // none: the account does not exist, or `unclear` says why it is ambiguous
    Text unclear;
};
// Among accounts with the same number, chooses the one at `bank` or, without a bank, the only one.
ChosenAccount choose_account(const std::vector<AccountRow>& of_number, std::string_view bank);

}  // namespace indoubt::view
