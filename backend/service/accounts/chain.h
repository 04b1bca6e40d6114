// SPDX-License-Identifier: GPL-3.0-or-later
// Chains of related payments: an authorisation, its capture, and refunds. Every answer is exact, or UNAVAILABLE while the history of the
// chain's banks is incomplete. Recent payments are answered from the hub alone, so they do not depend on the read model. Call these on a
// worker. Internal to operator.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "payments/types/follow_ups.h"
#include "payments/types/type.h"
#include "service/host/host.h"
#include "view/filter/filter.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {

struct ChainLink {
    view::TransactionPtr transaction;
    types::Remainder left;
};

// The banks whose logs show the payment's follow-ups: those at which it moves money of the payer, of the payee or of a reservation.
std::set<NodeId> chain_banks(const events::Payment& payment);

// Fails with FAILED_PRECONDITION if the payment cannot have a follow-up of this type now, regardless of its remaining amount.
Result<> may_continue(Host& host, const types::Type& type, const view::Transaction& before);
// Whether the leg is on the account that the party names in any of its ways.
bool is_account_of(Host& host, const events::Party& party, const events::Leg& leg);

// Selects at least the payments that move reserved money.
view::Filter reserving_filter();

// The payment with this idempotency key that has committed or may still commit. An aborted one is returned only if there is no other. Null
// if none is known.
Result<view::TransactionPtr> payment_with_key(Host& host, const std::string& key);

// The payment or stored request that keeps any other from using the key. Null if the key is free.
Result<view::TransactionPtr> holder_of_key(Host& host, const std::string& key);

// Skips the numbers whose keys are cancelled, or belong to payments that do not continue this one. Any client may use such a key.
Result<> skip_foreign_keys(Host& host, types::Remainder& left);

// The payment's direct follow-ups, and the returns of its refunds. `from_ns` is the start time of this process.
Result<std::vector<view::TransactionPtr>> follow_ups_of(Host& host, const view::Transaction& payment, std::int64_t from_ns);
ChainLink with_rest(view::TransactionPtr payment, const std::vector<view::TransactionPtr>& follow_ups);

// The authorisations for which a bank has reserved money, or may soon. `left` counts only committed follow-ups. `from_ns` is as above.
Result<std::vector<ChainLink>> still_open(Host& host, std::vector<view::TransactionPtr> authorisations, std::int64_t from_ns);
// The open authorisations that have this account as their payer or payee.
Result<std::vector<ChainLink>> open_authorisations(Host& host, const view::AccountRow& account, std::int64_t from_ns);

// The whole chain that contains this payment. Each follow-up comes after the payment that it follows.
Result<std::vector<ChainLink>> chain_of(Host& host, const Xid& xid, std::int64_t from_ns);

}  // namespace indoubt::operators
