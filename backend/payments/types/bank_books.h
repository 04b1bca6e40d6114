// SPDX-License-Identifier: GPL-3.0-or-later
// Recognises a bank's internal accounts and payment types by name: those that only settlement uses, and the account for authorised funds.
// Pure functions.
#pragma once
#include <string_view>

#include "events/payment.h"

namespace indoubt::types {

// Returns "fees-USD" for A/fees-USD at A. Empty if the name cannot be an internal account of this bank. A customer's account may also have
// this form.
std::string_view purpose_of(base::NodeId bank, std::string_view account);

// Clearing, due-B, for-B, at-D, guarantee and owes-fund, in any currency.
bool is_for_settlement(std::string_view purpose);
bool is_for_authorisations(std::string_view purpose);
// Whether it is a settlement purpose, or another that the built-in types use.
bool is_usual_purpose(std::string_view purpose);

// The types for closing a window, settlement, settlement funding, the guarantee fund, corrections and adjustments.
bool is_settlement_type(std::string_view type);

// A top-up goes to a wallet, and a withdrawal comes from one.
inline bool pays_a_wallet(std::string_view type) { return type == "top-up"; }
inline bool takes_from_a_wallet(std::string_view type) { return type == "withdraw"; }

// Whether the leg is on a bank's account for the funds of open authorisations.
inline bool is_reserved(const events::Leg& leg) { return is_for_authorisations(purpose_of(leg.node, leg.account)); }

}  // namespace indoubt::types
