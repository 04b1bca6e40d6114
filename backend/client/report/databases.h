// SPDX-License-Identifier: GPL-3.0-or-later
// Reports where a cluster stands for databases of the user's own: of a transaction that another program has left prepared there, and of a
// stretch of time. Nobody pays there, so they speak of servers, and of who has settled what.
#pragma once
#include "client/report/payment.h"

namespace indoubt::report {

Report of_transaction(const KnownPayment& known, const view::Transaction& transaction, const Reader& reader);  // pure; any thread
// Adds what was prepared before the range ended, and not resolved before it began. `nodes` provides the names of the servers.
void add_databases(Report& report, const summary::RangeSummary& range, const client::ClusterInfo& info, const view::View& nodes, Span span,
                   const Reader& reader);

}  // namespace indoubt::report
