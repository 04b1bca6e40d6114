// SPDX-License-Identifier: GPL-3.0-or-later
// Determines which account each leg of a payment means. Afterwards the legs name accounts as the participants' ledgers do.
#pragma once
#include "service/host/host.h"
#include "view/fold/accounts/account_choice.h"

namespace indoubt::operators {

// An account that has no bank, and a bank other than its participant's that a payment names for it (account_banks.h).
struct ForeignBank {
    view::AccountRow account;
    std::string bank;
};

struct NamedPayment {
    events::PaymentPtr payment;
    std::vector<ForeignBank> foreign_banks;
};
// Fails if a number fits several accounts and no bank is named, or if an account would pay itself. Never waits.
Result<NamedPayment> resolve_accounts(Host& host, events::PaymentPtr payment);
// The same, against a given view.
Result<NamedPayment> name_accounts(const view::View& view, const events::ClusterShape& shape, events::PaymentPtr payment);

// Fails if the parties of a payment whose legs the client has written contradict those legs. `named` is the resolved form of `written`.
Result<> check_parties(Host& host, const events::Payment& written, const events::Payment& named);

}  // namespace indoubt::operators
