// SPDX-License-Identifier: GPL-3.0-or-later
// Reports where a cluster stands for databases of the user's own: of a transaction that another program has left prepared there, and of a
// stretch of time. Nobody pays there, so they speak of servers, and of who has settled what.
#pragma once
#include "client/report/payment.h"
#include "client/report/waited.h"

namespace indoubt::report {

Report of_transaction(const KnownPayment& known, const view::Transaction& transaction, const Reader& reader);  // pure; any thread
// What had been prepared before the stretch ended, and was not settled before it began. Asks the cluster; not for a GUI's thread.
base::Result<Report> of_databases(client::OperatorClient& client, const Text& title, const AtOnce& known, Span span, const Reader& reader);

}  // namespace indoubt::report
