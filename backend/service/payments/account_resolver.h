// SPDX-License-Identifier: GPL-3.0-or-later
// Determines which account each leg of a payment means. Afterwards the legs name accounts as the participants' ledgers do.
//
// An account that was opened without a bank belongs to the bank that its payments have named. When a payment first names a bank for it,
// that bank is read from the participant's log and stored there as a setting of the account.
#pragma once
#include "service/host/host.h"
#include "view/fold/accounts/account_choice.h"

namespace indoubt::operators {

struct NamedPayment {
    events::PaymentPtr payment;
    std::vector<std::pair<view::AccountRow, std::string>> unowned;  // accounts without a known bank, and the bank that the payment names
};
// Fails if a number fits several accounts and no bank is named, or if an account would pay itself. Never waits.
Result<NamedPayment> resolve_accounts(Host& host, events::PaymentPtr payment);
// The same, against a given view.
Result<NamedPayment> name_accounts(const view::View& view, const events::ClusterShape& shape, events::PaymentPtr payment);

// Stores the account's bank at its participant: the banks found in the log, or else `named`. Waits for the log and for the answer.
Result<> settle_bank(Host& host, const view::AccountRow& account, const std::string& named);

}  // namespace indoubt::operators
