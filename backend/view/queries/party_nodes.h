// SPDX-License-Identifier: GPL-3.0-or-later
// The banks of a payment's payer and payee.
#pragma once
#include <algorithm>

#include "events/payment.h"

namespace indoubt::view {

// The node of the leg of this kind on the party's account, or else of the first leg of this kind. Empty: there is no such leg.
inline base::NodeId party_node(const events::Payment& payment, const events::Party& party, events::LegKind kind) {
    auto leg = std::ranges::find_if(payment.legs, [&](const events::Leg& one) { return one.kind == kind && one.account == party.account; });
    if (leg == payment.legs.end()) leg = std::ranges::find(payment.legs, kind, &events::Leg::kind);
    return leg == payment.legs.end() ? base::NodeId() : leg->node;
}
inline base::NodeId payer_node(const events::Payment& payment) { return party_node(payment, payment.debtor, events::LegKind::debit); }
inline base::NodeId payee_node(const events::Payment& payment) { return party_node(payment, payment.creditor, events::LegKind::credit); }

}  // namespace indoubt::view
