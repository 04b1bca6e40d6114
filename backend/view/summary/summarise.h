// SPDX-License-Identifier: GPL-3.0-or-later
// Summarises a time range in one pass over its notable payments and its tallies. A cause has the same start and end in every range that
// includes it. Only payments are counted for the range alone, each under every cause that delayed it.
#pragma once
#include <cstdint>
#include <string>

#include "view/summary/breaks.h"
#include "view/summary/source.h"

namespace indoubt::summary {

// The caller sets complete_until.
base::Result<RangeSummary> summarise(Source& source, const Cluster& cluster, Span span, std::int64_t now_hlc);

// "in doubt", "committed, damage of 120.00 EUR". `damage` is the amount to name, if the payment has damage.
Text state_text(const view::Transaction& payment, const std::string& damage);

}  // namespace indoubt::summary
