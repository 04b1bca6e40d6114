// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the terms of a trade into one payment with four legs. The service and the clients' previews share it. Pure functions.
#pragma once
#include <functional>
#include <string>

#include "view/fold/rows.h"

namespace indoubt::view {

using FindAccount = std::function<base::Result<AccountRow>(const events::Party&)>;

// The leg and the party that stand for an account of a built-in ledger.
events::Leg leg_on(const AccountRow& account, events::LegKind kind, std::int64_t minor);
events::Party party_of(const AccountRow& account);

// `request` has the terms of a trade and no legs. The legs of the result debit and credit the cash, and then the securities.
base::Result<events::Payment> expand_trade(events::Payment request, const FindAccount& find);

}  // namespace indoubt::view
