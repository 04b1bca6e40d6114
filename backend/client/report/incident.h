// SPDX-License-Identifier: GPL-3.0-or-later
// The report of a time range: its outages and faults, the payments that had to wait and how they ended, who did what, and charts. The
// report of a shift also has the totals by outcome. The service computes all figures, and this file words them. Not for a GUI's thread.
#pragma once
#include <stop_token>

#include "client/report/words.h"
#include "view/summary/incident_text.h"

namespace indoubt::report {

struct Figures {
    Span span;
    summary::RangeSummary range;
};

base::Result<Report> of_incident(client::OperatorClient& client, Span span, const Reader& reader, const std::stop_token& stop = {});
base::Result<Report> of_shift(client::OperatorClient& client, Span span, const Reader& reader, const std::stop_token& stop = {});

Table causes_table(const summary::RangeSummary& range, Span span, const Reader& reader);
Table impact_table(const summary::RangeSummary& range, bool statuses);
Text causes_text(const summary::Incident& incident);  // in one line

}  // namespace indoubt::report
