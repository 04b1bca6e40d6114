// SPDX-License-Identifier: GPL-3.0-or-later
// Makes sure that a bank has an own account (view/queries/own_accounts.h) before a payment names it:
//
//     const auto fees = own_account(host, NodeId::of("C"), "fees", currency);  // "C/fees", opened now if it was missing
//     if (!fees) return fees.error();                                          // C is not up: UNAVAILABLE
//     payment.legs.push_back({NodeId::of("C"), events::LegKind::fee, *fees, {fee_minor, currency}});
//
// Waits for the participant where it has to open one: call it on a Worker, or ask view::own_account first,
// which never waits. Any number of callers at once get the same account.
#pragma once
#include <optional>

#include "service/host/host.h"
#include "view/queries/own_accounts.h"

namespace indoubt::operators {

// Returns the account's name in the participant's ledger. If `kind` is given, the account must have it.
Result<std::string> own_account(Host& host, NodeId node, const std::string& purpose, base::Currency currency,
                                std::optional<events::AccountKind> kind = {});

}  // namespace indoubt::operators
