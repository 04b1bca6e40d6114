// SPDX-License-Identifier: GPL-3.0-or-later
// Aggregates the view's per-second figures into buckets of equal width, keeping the worst value of each. The charts of Watch and of reports
// are drawn from them. Pure; any thread.
#pragma once
#include <cstdint>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

struct FlowPoint {
    std::int64_t second = 0;  // where it begins
    std::uint32_t committed = 0, aborted = 0;
    double p50_ms = 0, p99_ms = 0, abort_p50_ms = 0;  // latency of the payments that ended in it; negative: none did
    std::int64_t oldest_in_doubt_ns = 0;
    std::uint32_t rejected = 0;
};

// The buckets from the one that contains the second `first` to the one that contains `last`, including empty ones. They are aligned to
// multiples of `width`.
std::vector<FlowPoint> flow_points(const std::vector<FlowBucket>& flow, std::int64_t first, std::int64_t last, std::int64_t width);
double percentile_ms(std::vector<std::uint32_t>& us, double share);  // negative if `us` is empty; reorders `us`

}  // namespace indoubt::view
