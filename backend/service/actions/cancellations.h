// SPDX-License-Identifier: GPL-3.0-or-later
// Ends payments permanently. A cancellation is logged at every node, after which admission rejects its keys and the banks vote NO
// (service/host/cancellation_logs.h). What remains is tidying up: an open attempt is rolled back where that is safe (intents.h), and a
// stored payment is withdrawn (cancelled_schedule.h). These functions block.
#pragma once
#include <string>
#include <vector>

#include "service/actions/action_pipeline.h"
#include "view/queries/payment_story.h"

namespace indoubt::operators {

struct CancelOrder {
    std::vector<std::string> keys;
    view::CancelExtent extent = {};
    Requester by = {};
};

Result<view::CancelResults> cancel_payments(Host& host, const Users& users, ActionPipeline& actions, const Caller& caller,
                                            const CancelOrder& order);
// The row that a cancellation of this key would concern. It fails if the key is unknown or cannot be cancelled to this extent.
Result<view::TransactionPtr> row_to_cancel(Host& host, const std::string& key, view::CancelExtent extent);

Result<> authorise_cancellation(const Users& users, const Caller& caller, const view::Transaction& row);
// Writes the audit records of `by`, and then the cancellation of these rows and series.
Result<> audit_and_cancel(Host& host, const events::OperatorNote& by, const std::vector<view::TransactionPtr>& rows,
                          std::vector<std::string> series);

}  // namespace indoubt::operators
