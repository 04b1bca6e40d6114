// SPDX-License-Identifier: GPL-3.0-or-later
// The incidents of the history. Outages and faults that overlap or nearly touch are one incident. Pure; any thread.
#pragma once
#include <cstdint>

#include "view/summary/breaks.h"

namespace indoubt::summary {

inline constexpr std::int64_t incident_gap_ns = 15'000'000'000;

// Fills in only the incidents: those that overlap the range, each with its own start and end.
// `alerts` are the problems that the journal does not record, such as a slow node.
RangeSummary list_incidents(const Cluster& cluster, Span span, const std::vector<CauseTotal>& alerts = {});

}  // namespace indoubt::summary
