// SPDX-License-Identifier: GPL-3.0-or-later
// The time range, the title and the impact of an incident, as the console, the command line and notifications state them. Pure.
#pragma once
#include "view/summary/range_summary.h"

namespace indoubt::summary {

inline constexpr std::size_t flapping_outages = 3;  // of one node within an incident

Span span_of(const Incident& incident, std::int64_t now_hlc);  // the range of its report and its impact

Text title_of(const Incident& incident);  // "T down", "B slow, C flapping"

// The attempts that a participant or a rule has declined, whether or not the incident was the reason.
bool is_declined(const Total& total);
Figure declined_in(const RangeSummary& range);

// "807 of 807 requests failed, 294 connections refused". Empty if there were no failures.
Text requests_text(const RequestTotals& requests);
// The same, followed by "5 stuck (600.00 EUR), 308 rejected (36,960.00 EUR)". Empty if no payment was affected. The figures of an
// incomplete history are lower bounds.
Text impact_text(const Impact& impact, bool exact = true);

}  // namespace indoubt::summary
