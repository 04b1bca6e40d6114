// SPDX-License-Identifier: GPL-3.0-or-later
// The answers of GetPayment, ResolvePayment and ClosePayment. The messages in payment.proto describe each member.
#pragma once
#include <cstdint>
#include <vector>

#include "base/text.h"
#include "view/fold/given_order.h"
#include "view/fold/rows.h"
#include "view/queries/complete_until.h"

namespace indoubt::view {

struct PaymentStory {
    TransactionPtr payment;
    std::vector<Transaction> rows, follow_ups, similar;
    TransactionPtr original;
    std::vector<GivenOrder> actions;
    std::vector<Text> customer;
    Text advice;
    std::int64_t now_hlc = 0;
    CompleteUntil complete_until;
    bool has_every_payment = false;
    Text incident;
    std::int64_t incident_hlc = 0;
};

struct BranchResult {
    enum class Kind : std::uint8_t { pending, done, forced, unreachable, contradicts };
    NodeId node;
    Kind kind = Kind::pending;
    Text text = {};
};

struct WholeOutcome {
    Text refusal, way;
    bool forces = false;
    std::vector<BranchResult> branches;
    base::Amount approval_above;
};

}  // namespace indoubt::view
