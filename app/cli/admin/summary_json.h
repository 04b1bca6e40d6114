// SPDX-License-Identifier: GPL-3.0-or-later
// The figures of an incident or shift report, and the list of incidents, as typed JSON.
#pragma once
#include "cli/common/context.h"
#include "client/report/day.h"
#include "view/summary/range_summary.h"

namespace indoubt::cli {

Json impact_json(const summary::Impact& impact);
Json summary_json(summary::Span span, const summary::RangeSummary& range);
Json incidents_json(const summary::RangeSummary& found, const std::vector<summary::RangeSummary>& impacts);
Json day_json(const report::DayReport& report);

}  // namespace indoubt::cli
