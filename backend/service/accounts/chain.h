// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that continue each other: an authorisation, its capture, refunds. Every answer is exact, or UNAVAILABLE while the history is
// incomplete. Recent payments are answered from the hub alone, so they do not depend on the read model. On a worker. Internal to operator.
#pragma once
#include <string>
#include <vector>

#include "payments/types/follow_ups.h"
#include "payments/types/type.h"
#include "service/host/host.h"
#include "view/filter/filter.h"

namespace indoubt::operators {

struct ChainLink {
    view::TransactionPtr transaction;
    types::Remainder left;
};

events::Outcome outcome_of(const view::Transaction& payment);  // none: not decided yet

// A branch was forced against the decision and has not been compensated, so the accounts do not show what was decided.
bool is_misbooked(const view::Transaction& payment);
// FAILED_PRECONDITION says why a follow-up of this type cannot continue the payment now, whatever is left of it.
Result<> may_continue(const types::Type& type, const view::Transaction& before, std::int64_t now_ns);

// Selects at least the payments that move reserved money.
view::Filter reserving_filter();

// The payment with that idempotency key which paid, or may still: an aborted one only if there is no other. Null: nobody knows one.
Result<view::TransactionPtr> payment_with_key(Host& host, const std::string& key);

// What continues it directly, and the returns of its refunds. `from_ns`: when this process began.
Result<std::vector<view::TransactionPtr>> follow_ups_of(Host& host, const view::Transaction& payment, std::int64_t from_ns);
ChainLink with_rest(view::TransactionPtr payment, const std::vector<view::TransactionPtr>& follow_ups);

// Those of the authorisations for which a bank keeps money, or may soon. `left` counts only committed follow-ups. `from_ns` is as above.
Result<std::vector<ChainLink>> still_open(Host& host, std::vector<view::TransactionPtr> authorisations, std::int64_t from_ns);
// The open authorisations that have this account as their payer or payee.
Result<std::vector<ChainLink>> open_authorisations(Host& host, const view::AccountRow& account, std::int64_t from_ns);

// The whole chain that this payment is part of, each behind the one that it continues.
Result<std::vector<ChainLink>> chain_of(Host& host, const Xid& xid, std::int64_t from_ns);

}  // namespace indoubt::operators
