// SPDX-License-Identifier: GPL-3.0-or-later
// The charts of a stretch of time: payments by outcome, and how long commits took. Their seconds are those of Watch's charts
// (view/export/flow_points.h). Pure; any thread.
#pragma once
#include <vector>

#include "client/report/plot.h"
#include "client/report/words.h"

namespace indoubt::report {

struct Trouble {
    std::int64_t since_hlc = 0, until_hlc = 0;  // until 0: it lasts
};

// `flow`: as the cluster's state at the end of the span has it. `known_since_s`: from this second on it has every payment. Where nothing
// ended there is nothing to draw.
std::vector<Plot> flow_plots(std::vector<view::FlowBucket> flow, Span span, std::int64_t known_since_s,
                             const std::vector<Trouble>& troubles, view::Zone zone);

}  // namespace indoubt::report
