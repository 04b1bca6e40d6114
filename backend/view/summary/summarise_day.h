// SPDX-License-Identifier: GPL-3.0-or-later
// Aggregates the tallies, the notable payments and the reviews of one day into the figures of the daily report.
#pragma once
#include <cstdint>
#include <vector>

#include "view/summary/source.h"

namespace indoubt::summary {

// `hours` has the start of each hour. The caller supplies them, because they depend on the reader's time zone.
base::Result<DaySummary> summarise_day(Source& source, Span span, const std::vector<std::int64_t>& hours, std::int64_t now_hlc);

}  // namespace indoubt::summary
