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

// The rows that are stored already.
struct StoredRows {
    std::function<base::Result<bool>(const std::string& key)> is_grouped;  // an earlier regroup() returned it; this must be quick
    std::function<base::Result<Rows>(const std::string& key)> related;     // those that have this key or follow it, and perhaps others
};
struct Regrouped {
    Rows rows;                   // the changed rows in their order, and then the stored ones whose facts differ now
    std::set<std::string> keys;  // from now on, is_grouped() must hold for these
};
// Sets Transaction::whole. An ordinary payment costs one call of is_grouped().
base::Result<Regrouped> regroup(std::span<const TransactionPtr> changed, const StoredRows& stored);

// The attempts and requests of a view, with their facts.
Rows rows_of_payments(const View& view);

}  // namespace indoubt::view
