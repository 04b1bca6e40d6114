// SPDX-License-Identifier: GPL-3.0-or-later
// Restricts a client's use of the banks' internal accounts, in explicit legs or as the parties of a payment type. An internal account is
// identified by its kind, because a customer account may have any name. Fast and thread-safe. Internal to operator.
#pragma once

#include "service/host/host.h"

namespace indoubt::operators {

constexpr bool is_of_bank(events::AccountKind kind) {
    return kind != events::AccountKind::current && kind != events::AccountKind::wallet && kind != events::AccountKind::loan;
}

// The leg must use the ledger's name of its account (account_resolver.h). Only a name such as A/... at A is looked up.
bool is_internal(Host& host, const events::Leg& leg);
Result<> client_may_book(Host& host, const events::Leg& leg);
// Checks all legs of the payment, and its type.
Result<> client_may_pay(Host& host, const events::Payment& payment);

}  // namespace indoubt::operators
