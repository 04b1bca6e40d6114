// SPDX-License-Identifier: GPL-3.0-or-later
// The charts of a time range: payments by outcome, and how long commits took. Pure; any thread.
#pragma once
#include <vector>

#include "client/report/plot.h"
#include "client/report/words.h"

namespace indoubt::report {

struct Trouble {
    std::int64_t since_hlc = 0, until_hlc = 0;  // until_hlc is 0 while it is ongoing
};

// There are none if nothing was decided.
std::vector<Plot> flow_plots(const summary::Flow& flow, const std::vector<Trouble>& troubles, view::Zone zone, bool statuses);

}  // namespace indoubt::report
