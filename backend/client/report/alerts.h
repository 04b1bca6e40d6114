// SPDX-License-Identifier: GPL-3.0-or-later
// The alerts that fired in a time range, with their start and end. Each transition of a rule is logged as an operator note.
#pragma once
#include "client/api/operator_client.h"
#include "client/report/past_cause.h"
#include "client/report/words.h"

namespace indoubt::report {

// `before`: the cluster when the stretch began; `given`: all orders of the stretch.
std::vector<PastCause> alerts_in(client::OperatorClient& client, const view::View& before, const client::OrderList& given, Span span,
                                 std::int64_t now_hlc);

}  // namespace indoubt::report
