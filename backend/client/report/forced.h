// SPDX-License-Identifier: GPL-3.0-or-later
// Outcomes that people forced, and what contradicted a decision: from when until when that stood, as the payments' own records tell.
#pragma once
#include "client/api/operator_client.h"
#include "client/report/past_cause.h"

namespace indoubt::report {

bool was_forced(const view::Transaction& payment);  // whatever became of it

// Of these payments those that were forced are looked up. `nodes`: what they are called.
std::vector<PastCause> forced_among(client::OperatorClient& client, const std::vector<view::TransactionPtr>& payments,
                                    const view::View& nodes, std::int64_t now_hlc);

}  // namespace indoubt::report
