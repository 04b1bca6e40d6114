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
base::Result<RangeSummary> summarise(Source& source, const Cluster& cluster, Span span, std::int64_t now_hlc, Options options = {});

// The protocol state of a payment and what was forced: "in doubt", "committed, heuristic damage of 120.00 EUR". `damage` is the amount to
// name, if there is damage.
Text state_text(const view::Transaction& payment, const std::string& damage);
// The same with its status: "stuck", "damaged, heuristic damage of 120.00 EUR". An XA transaction is no payment, and keeps its state.
Text status_text(const view::Transaction& payment, const std::string& damage, std::int64_t now_hlc);

}  // namespace indoubt::summary
