// SPDX-License-Identifier: GPL-3.0-or-later
// Adds the tallies, the notable payments and the reviews of one day up to the figures of the daily report.
#pragma once
#include <cstdint>
#include <vector>

#include "view/summary/source.h"

namespace indoubt::summary {

// `hours` has the start of each hour. The caller supplies them, because they depend on the reader's time zone.
base::Result<DaySummary> summarise_day(Source& source, Span span, const std::vector<std::int64_t>& hours, std::int64_t now_hlc);

}  // namespace indoubt::summary
