// SPDX-License-Identifier: GPL-3.0-or-later
// The reports of backend/report in the console's language and time zone, for the current user. Account numbers are masked unless access to
// them was audited. The ticket text is that of the report.
#pragma once
#include <QString>

#include "client/report/payment.h"
#include "feed/stream/place.h"

namespace indoubt::console::feed {

report::Reader readerOf(const Context& context);
void sayReport(report::Report& report);  // in the console's language. Any thread
// Built from the view at the point in time shown, without querying the cluster.
std::optional<report::Report> reportNow(const Context& context, const base::Xid& xid);
QString ticketText(const Context& context, const base::Xid& xid);  // empty: the payment is unknown

}  // namespace indoubt::console::feed
