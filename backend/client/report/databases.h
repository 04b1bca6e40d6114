// SPDX-License-Identifier: GPL-3.0-or-later
// Reports for a cluster that monitors the user's own databases: on a transaction that another program left prepared, and on a time range.
// Such a cluster has no payments, so the reports describe servers and who resolved which transaction.
#pragma once
#include "client/report/payment.h"

namespace indoubt::report {

Report of_transaction(const KnownPayment& known, const view::Transaction& transaction, const Reader& reader);  // pure; any thread
// Adds what was prepared before the range ended, and not resolved before it began. `nodes` provides the names of the servers.
void add_databases(Report& report, const summary::RangeSummary& range, const client::ClusterInfo& info, const view::View& nodes, Span span,
                   const Reader& reader);

}  // namespace indoubt::report
