// SPDX-License-Identifier: GPL-3.0-or-later
// The chronology of a report: node changes, faults, outages of the daemon, and rejected submissions.
#pragma once
#include <vector>

#include "view/summary/source.h"

namespace indoubt::summary {

// `marks`: the node events of the whole history, oldest first.
std::vector<Step> steps_of_nodes(const std::vector<events::Event>& marks, Span span);
// Fills in the steps and the rejected submissions.
base::Result<> add_steps(RangeSummary& result, Source& source, const std::vector<events::Event>& marks, Span span);

}  // namespace indoubt::summary
