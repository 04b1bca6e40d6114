// SPDX-License-Identifier: GPL-3.0-or-later
// The payment that empties an account while it is being closed.
#pragma once
#include <string>

#include "events/payment.h"

namespace indoubt::events {

inline std::string closing_key_prefix(NodeId node) { return "close/" + node.name() + "/"; }
inline std::string closing_reference(const std::string& number) { return "Closing " + number; }

inline bool is_closing_debit(const Payment& payment, const Leg& leg) {
    return payment.idempotency_key.starts_with("close/") && leg.kind == LegKind::debit &&
           payment.idempotency_key.starts_with(closing_key_prefix(leg.node)) && payment.refs.reference == closing_reference(leg.account);
}

}  // namespace indoubt::events
