// SPDX-License-Identifier: GPL-3.0-or-later
// Groups attempts and requests into payments. Rows belong together if they have the same idempotency key, accounts and amount. Only a
// request or an attempt that moved no money can be superseded, so no booking is ever hidden behind another row. Pure; any thread.
#pragma once
#include <functional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

using Rows = std::vector<TransactionPtr>;

struct PaymentGroup {
    TransactionPtr lead;
    Rows rows;  // oldest first, including the lead
};
// The payments with this key among `rows`, oldest first.
std::vector<PaymentGroup> payments_with_key(const Rows& rows, const std::string& key);

// The one of them that a caller with this key means: the latest that is not unpaid, or else the latest. Null if there is none.
TransactionPtr meant_payment(const std::vector<PaymentGroup>& payments);

struct LoggedCancellation {
    events::Cancellation first;
    std::set<NodeId> nodes;  // whose logs have it on disk; empty: the key is not cancelled
};

// The rows that are stored already. By default there are none.
struct StoredRows {
    // An earlier regroup() returned the key. This must be quick.
    std::function<base::Result<bool>(const std::string& key)> is_grouped = [](const std::string&) { return false; };
    // The rows that have this key or follow it, and perhaps others.
    std::function<base::Result<Rows>(const std::string& key)> related = [](const std::string&) { return Rows(); };
    std::function<base::Result<LoggedCancellation>(const std::string& key)> cancellation = [](const std::string&) {
        return LoggedCancellation();
    };
};
struct Regrouped {
    Rows rows;                   // the changed rows in their order, and then the stored ones whose facts differ now
    std::set<std::string> keys;  // from now on, is_grouped() must hold for these
};
// Sets Transaction::whole. An ordinary payment costs one call of is_grouped(). The keys in `cancelled` are regrouped in any case.
base::Result<Regrouped> regroup(std::span<const TransactionPtr> changed, const StoredRows& stored, std::set<std::string> cancelled = {});

// The attempts and requests of a view, with their facts.
Rows rows_of_payments(const View& view);

}  // namespace indoubt::view
