// SPDX-License-Identifier: GPL-3.0-or-later
// From what somebody asks for, "refund 30.00 of it", to an ordinary payment with legs that sum to zero. Pure functions.
#pragma once
#include <optional>
#include <string>

#include "base/text.h"
#include "payments/types/follow_ups.h"
#include "payments/types/type.h"

namespace indoubt::types {

struct Account {
    base::NodeId node;      // that keeps it
    events::Party party;    // its number, its holder and its bank
    std::string bank = {};  // as in a leg: only where the number does not identify the account alone
};

struct Asked {
    events::Payment payment;              // all but its legs. An amount of 0: all that is left
    std::optional<Account> payer, payee;  // as the type asks for them; of a follow-up those of the payment that it continues
    std::optional<Remainder> left = {};   // of that payment
};

// Errors: INVALID_ARGUMENT names what is missing, or does not fit.
base::Result<events::Payment> fill(const Type& type, Asked asked);

// Where a payment had the account of `party`, which is that payment's own `debtor` or `creditor` and no copy. Nothing: no leg names it.
std::optional<Account> account_in(const events::Payment& payment, const events::Party& party);

// Why this is more than is left; empty: it is not.
Text beyond_rest(const Remainder& left, events::Amount amount);

// "payer.bank/fees" of a payer at A.
std::string own_account(base::NodeId bank, const std::string& own);

}  // namespace indoubt::types
