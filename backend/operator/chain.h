// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that continue each other: an authorisation, its capture, refunds. From the view, and from the logs where they are older than it.
// On a worker. Internal to operator.
#pragma once
#include <string>
#include <vector>

#include "operator/host.h"
#include "types/follow_ups.h"

namespace indoubt::operators {

struct ChainLink {
    view::TransactionPtr transaction;
    types::Remainder left;
};

events::Outcome outcome_of(const view::Transaction& payment);  // none: not decided yet

// The payment with that idempotency key which paid, or may still: an aborted one only if there is no other. Null: nobody knows one.
Result<view::TransactionPtr> payment_with_key(Host& host, const std::string& key);

// What continues it directly. `from_ns`: when this process began; logs of before have to be searched whole. Errors: UNAVAILABLE: not every
// log could be, so nobody knows what is left.
Result<std::vector<view::TransactionPtr>> follow_ups_of(Host& host, const std::string& key, std::int64_t from_ns);
ChainLink with_rest(view::TransactionPtr payment, const std::vector<view::TransactionPtr>& follow_ups);

// Authorisations of that account's holder for which a bank keeps money, or may soon. `left`: only what was paid has taken from it.
// `from_ns` and errors as above.
Result<std::vector<ChainLink>> open_authorisations(Host& host, const view::AccountRow& payer, std::int64_t from_ns);

// The whole chain that this payment is part of, each behind the one that it continues.
Result<std::vector<ChainLink>> chain_of(Host& host, const Xid& xid, std::int64_t from_ns);

}  // namespace indoubt::operators
