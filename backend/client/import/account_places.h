// SPDX-License-Identifier: GPL-3.0-or-later
// Whose accounts a file names: asked of the cluster once, before anything is paid.
//
// An IBAN is one account, wherever the file says its bank is; one with wrong check digits is nobody's, unless it is there already. Any
// other number is an account at the bank that the file names with it; where it names none, the only account of that number.
// An alias means the account that has it. No account is ever opened for an alias or for a full card number, or where a
// participant with external accounts may already have it.
// Blocking; any thread.
#pragma once
#include "base/text.h"
#include "client/api/operator_client.h"
#include "client/import/mapping.h"
#include "payments/files/payment_file.h"

namespace indoubt::workload {

// Errors: nobody could be asked.
base::Result<> place_accounts(client::OperatorClient& client, const PaymentFile& file, Mapping& mapping);

// For messages: a full card number is reduced to its last four digits.
std::string shown_account(const std::string& name);

// As a leg names it: none where the number is enough.
std::string bank_of(const events::Party& party, NumberKind kind);

// What no bank can have given out, as far as the file alone tells: "line 3: the creditor's account LU47...: its check digits are wrong".
std::vector<Text> doubtful_accounts(const PaymentFile& file);

}  // namespace indoubt::workload
