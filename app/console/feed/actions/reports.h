// SPDX-License-Identifier: GPL-3.0-or-later
// The reports of backend/report as the console gives them: in its language and zone, for whoever sits here, with account numbers
// shortened unless they are shown in full on record. The text for a ticket is that of the report.
#pragma once
#include <QString>

#include "client/report/payment.h"
#include "feed/stream/place.h"

namespace indoubt::console::feed {

report::Reader readerOf(const Context& context);
void sayReport(report::Report& report);  // in the console's language. Any thread
// Of what the console knows at the moment that is shown, without asking anybody.
std::optional<report::Report> reportNow(const Context& context, const base::Xid& xid);
QString ticketText(const Context& context, const base::Xid& xid);  // empty: nothing is known of it

}  // namespace indoubt::console::feed
