// SPDX-License-Identifier: GPL-3.0-or-later
// Turns a request such as "refund 30.00" into an ordinary payment whose legs sum to zero. Pure functions.
#pragma once
#include <optional>
#include <string>

#include "base/text.h"
#include "payments/types/follow_ups.h"
#include "payments/types/type.h"

namespace indoubt::types {

struct Account {
    base::NodeId node;      // the node that holds the account
    events::Party party;    // its number, its holder and its bank
    std::string bank = {};  // as in a leg: only where the number does not identify the account alone
};

struct Asked {
    events::Payment payment;              // without legs; an amount of 0 means the whole remainder
    std::optional<Account> payer, payee;  // as the type requires; for a follow-up, those of the original payment
    std::optional<Remainder> left = {};   // the remainder of the original payment
};

// INVALID_ARGUMENT names what is missing or invalid.
base::Result<events::Payment> fill(const Type& type, Asked asked);

// The account of `party`, which must refer to the payment's own `debtor` or `creditor` and not to a copy. Empty if no leg names it.
std::optional<Account> account_in(const events::Payment& payment, const events::Party& party);

// The error message if the amount exceeds the remainder, and otherwise empty.
Text beyond_rest(const Remainder& left, events::Amount amount);

// The name of "payer.bank/fees" for a payer at A is "A/fees".
std::string own_account(base::NodeId bank, const std::string& own);

}  // namespace indoubt::types
