// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/types/request_limits.h"

#include <algorithm>

#include "payments/types/fill.h"

namespace indoubt::types {

std::int64_t left_for(const Type& type, const Remainder& left) {
    if (!type.goes_back() || std::find(type.after.begin(), type.after.end(), any_type) == type.after.end()) return left.left_minor;
    const events::Payment& paid = *left.payment;
    std::int64_t got = 0;
    for (const events::Leg& leg : paid.legs) {
        const bool is_received = events::gives(leg.kind) && leg.kind != events::LegKind::fee;
        if (is_received && leg.account == paid.creditor.account && leg.amount.currency == paid.amount.currency) got += leg.amount.minor;
    }
    return left.left_minor - std::max<std::int64_t>(paid.amount.minor - got, 0);
}

bool was_asked_with(const Type& type, events::Amount amount, const events::Payment& made, const std::optional<Remainder>& then) {
    if (made.legs.empty() || (amount.minor != 0 && !amount.currency.empty() && amount.currency != made.amount.currency)) return false;
    const auto makes_it = [&](std::int64_t minor) {
        const base::NodeId bank = made.legs.front().node;
        // The accounts are placeholders, because only the amounts are compared.
        Asked asked{made, Account{bank, {"", "payer", ""}}, Account{bank, {"", "payee", ""}}, then};
        asked.payment.amount.minor = minor;
        const auto again = fill(type, std::move(asked));
        return again && again->amount == made.amount;
    };
    if (makes_it(amount.minor)) return true;
    const auto explains = [&](const events::Leg& leg) { return makes_it(leg.amount.minor); };
    return amount.minor == made.amount.minor && std::ranges::none_of(made.legs, explains);
}

}  // namespace indoubt::types
