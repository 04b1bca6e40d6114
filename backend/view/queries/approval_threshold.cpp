// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/approval_threshold.h"

#include <algorithm>
#include <set>

#include "events/stake.h"

namespace indoubt::view {

// Checks every currency that moves, because a payment in euros may be funded in dollars.
std::optional<events::Amount> second_above(const std::vector<events::Amount>& limits, const Transaction& payment) {
    if (limits.empty()) return std::nullopt;
    if (!payment.payment || payment.payment->amount.currency.is_instrument()) return limits.front();  // the value is unknown
    events::Stake stake;
    std::set<base::NodeId> nodes;
    for (const events::Leg& leg : payment.payment->legs)
        if (nodes.insert(leg.node).second) stake.add_branch(*payment.payment, leg.node);
    events::Sums sums = stake.sums();
    std::int64_t& paid = sums[payment.payment->amount.currency];
    paid = std::max(paid, payment.payment->amount.minor);
    for (const events::Amount& limit : limits)
        if (events::in(sums, limit.currency) > limit.minor) return limit;
    return std::nullopt;
}

}  // namespace indoubt::view
