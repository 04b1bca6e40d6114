// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the participant of each account in a file. The cluster is queried once, before anything is paid.
//
// An IBAN identifies one account, whichever bank the file gives for it. One with wrong check digits is invalid unless the account already
// exists. Any other number identifies an account at the bank given with it or, without a bank, the only account with that number. An alias
// identifies the account that has it. No account is ever opened for an alias or for a full card number, or where a participant with
// external accounts may already have it. Blocking; any thread.
#pragma once
#include "base/text.h"
#include "client/api/replies.h"
#include "client/import/mapping.h"
#include "payments/files/payment_file.h"

namespace indoubt::workload {

// Fails if the cluster cannot be queried.
base::Result<> place_accounts(client::OperatorClient& client, const PaymentFile& file, Mapping& mapping);

// For messages: a full card number is reduced to its last four digits.
std::string shown_account(const std::string& name);

// The bank as a leg names it. Empty if the number alone identifies the account.
std::string bank_of(const events::Party& party, NumberKind kind);

// Lists account numbers that are evidently invalid from the file alone: "line 3: the creditor's account LU47...: its check digits are
// wrong".
std::vector<Text> doubtful_accounts(const PaymentFile& file);

}  // namespace indoubt::workload
