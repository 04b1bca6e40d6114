// SPDX-License-Identifier: GPL-3.0-or-later
// What a client may do with a bank's own accounts, by legs that it names itself or by the parties of a type. Such an account is known by
// its kind: a customer's may have any name. Quick, any thread. Internal to operator.
#pragma once

#include "service/host/host.h"

namespace indoubt::operators {

constexpr bool is_of_bank(events::AccountKind kind) {
    return kind != events::AccountKind::current && kind != events::AccountKind::wallet && kind != events::AccountKind::loan;
}

// The leg names its account as the books do (account_resolver.h). Only a name such as A/... at A is looked up.
Result<> client_may_book(Host& host, const events::Leg& leg);
// All its legs, and its type.
Result<> client_may_pay(Host& host, const events::Payment& payment);

}  // namespace indoubt::operators
