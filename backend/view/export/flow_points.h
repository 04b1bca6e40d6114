// SPDX-License-Identifier: GPL-3.0-or-later
// What a chart draws of the view's seconds: buckets of one width, the worst value of each kept. Watch's charts and those of a report are
// drawn from it. Pure; any thread.
#pragma once
#include <cstdint>
#include <vector>

#include "view/fold/view.h"

namespace indoubt::view {

struct FlowPoint {
    std::int64_t second = 0;  // where it begins
    std::uint32_t committed = 0, aborted = 0;
    double p50_ms = 0, p99_ms = 0, abort_p50_ms = 0;  // what payments took that were over in it; below 0: none was
    std::int64_t oldest_in_doubt_ns = 0;
};

// From the bucket with the second `first` to the one with `last`, also those in which nothing happened. They stand on multiples of `width`.
std::vector<FlowPoint> flow_points(const std::vector<FlowBucket>& flow, std::int64_t first, std::int64_t last, std::int64_t width);
double percentile_ms(std::vector<std::uint32_t>& us, double share);  // below 0: of nothing. Orders them anew

}  // namespace indoubt::view
