// SPDX-License-Identifier: GPL-3.0-or-later
// What belongs to a bank's own books, by its name: which accounts and types only settlement uses, and where authorised money lies.
// Pure functions.
#pragma once
#include <string_view>

#include "events/payment.h"

namespace indoubt::types {

// "fees-USD" of A/fees-USD at A. Empty: the name is none that this bank could have for itself. A customer's may look so, too.
std::string_view purpose_of(base::NodeId bank, std::string_view account);

// Clearing, due-B, for-B, at-D, guarantee and owes-fund, in any currency.
bool is_for_settlement(std::string_view purpose);
bool is_for_authorisations(std::string_view purpose);
// One of those, or another that built-in types use.
bool is_usual_purpose(std::string_view purpose);

// Of a window, a settlement, money for one, or the guarantee fund.
bool is_settlement_type(std::string_view type);

// A top-up goes to a wallet, and a withdrawal comes from one.
inline bool pays_a_wallet(std::string_view type) { return type == "top-up"; }
inline bool takes_from_a_wallet(std::string_view type) { return type == "withdraw"; }

// The leg is on a bank's account for money of open authorisations.
inline bool is_reserved(const events::Leg& leg) { return is_for_authorisations(purpose_of(leg.node, leg.account)); }

}  // namespace indoubt::types
