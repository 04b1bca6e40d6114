// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of requests (view/fold/payment_facts.h), from the records of scheduled payments. Pure; any thread.
#pragma once
#include <cstdint>

#include "view/fold/rows.h"

namespace indoubt::view {

// Applies a PARKED or PARKED-OVER record without a next payment to `latest`, the newest stored request with its key, which may be null.
// The result is `latest` changed, a new row, or null if the record adds nothing.
TransactionPtr fold_request(const TransactionPtr& latest, NodeId node, const events::Record& record, std::int64_t hlc);
TransactionPtr request_row(const ScheduledRow& row);

// The journal's entry for a payment that no coordinator could accept. `rejected` comes from rejected_payment().
events::Event outage_entry(const Transaction& rejected);
// Its attempt tells everything about a request from a queue that was paid without a review.
bool is_redundant(const StoredRequest& request);

}  // namespace indoubt::view
