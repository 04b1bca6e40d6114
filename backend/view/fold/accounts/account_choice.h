// SPDX-License-Identifier: GPL-3.0-or-later
// Which account a number means. An IBAN is one account's. Any other number can be an account at each bank, and the books name those
// NUMBER@BANK. An account that was opened without a bank has the number alone for its name; it belongs to the bank that was set for it,
// and as long as none was, to the first that a payment names.
// Pure functions; a view is read as it stands.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "view/fold/view.h"

namespace indoubt::view {

// Every account with that number, whatever its bank, at one participant (`node` empty: at all of them). If there is none: the account that
// has it for another name, such as a phone number.
std::vector<AccountRow> accounts_of(const View& view, NodeId node, std::string_view number);

// An IBAN that is written in another way than books name it, and no account there was opened with that spelling.
bool is_other_spelling(const View& view, NodeId node, const std::string& number);

// The banks that an account may belong to. One: it is that one's. Several: payments to it have named all of these.
std::vector<std::string> banks_of(const AccountRow& row);

// With its bank, as far as that is known: it names the account to people and to commands, whatever others have its number.
std::string full_name(const AccountRow& row);

struct ChosenAccount {
    std::optional<AccountRow> row;  // none: the account does not exist, or `unclear` says why it is ambiguous
    Text unclear;
};
// Of accounts with one number, the one at `bank`; without a bank the only one there is.
ChosenAccount choose_account(const std::vector<AccountRow>& of_number, std::string_view bank);

}  // namespace indoubt::view
