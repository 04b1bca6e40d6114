// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/compensation.h"

namespace indoubt::events {

Payment compensation_of(const Payment& payment, NodeId node, Outcome decision) {
    Payment owed = branch_of(payment, node);
    owed.elsewhere.clear();
    std::erase_if(owed.legs, [](const Leg& leg) { return !leg.moves_money(); });
    if (decision == Outcome::abort)
        for (Leg& leg : owed.legs) leg.kind = takes(leg.kind) ? LegKind::credit : LegKind::debit;
    return owed;
}

}  // namespace indoubt::events
