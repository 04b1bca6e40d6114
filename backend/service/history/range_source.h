// SPDX-License-Identifier: GPL-3.0-or-later
// Summarises a time range from one reading of the history and from the journal. On a worker.
#pragma once
#include "service/history/payment_history.h"
#include "view/summary/range_summary.h"

namespace indoubt::operators {

base::Result<summary::RangeSummary> summarise_history(Host& host, const summary::Request& request, const read_model::Cancelled& cancelled);

}  // namespace indoubt::operators
