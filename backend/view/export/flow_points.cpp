// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/export/flow_points.h"

#include <algorithm>

namespace indoubt::view {

double percentile_ms(std::vector<std::uint32_t>& us, double share) {
    if (us.empty()) return -1;
    const auto at =
        static_cast<std::ptrdiff_t>(std::min<double>(share * static_cast<double>(us.size()), static_cast<double>(us.size() - 1)));
    std::nth_element(us.begin(), us.begin() + at, us.end());
    return us[static_cast<std::size_t>(at)] / 1000.0;
}

std::vector<FlowPoint> flow_points(const std::vector<FlowBucket>& flow, std::int64_t first, std::int64_t last, std::int64_t width) {
    const std::int64_t begin = first / width;
    if (last / width < begin) return {};
    std::vector<FlowPoint> points(static_cast<std::size_t>(last / width - begin + 1));
    std::vector<FlowBucket::Latency> commits(points.size()), aborts(points.size());
    for (std::size_t i = 0; i < points.size(); ++i) points[i].second = (begin + static_cast<std::int64_t>(i)) * width;
    for (const FlowBucket& second : flow) {
        const std::int64_t index = second.second / width - begin;
        if (index < 0 || index >= static_cast<std::int64_t>(points.size())) continue;
        const auto i = static_cast<std::size_t>(index);
        points[i].committed += second.committed;
        points[i].aborted += second.aborted;
        points[i].rejected += second.rejected;
        points[i].oldest_in_doubt_ns = std::max(points[i].oldest_in_doubt_ns, second.oldest_in_doubt_ns);
        commits[i].us.insert(commits[i].us.end(), second.latency.us.begin(), second.latency.us.end());
        aborts[i].us.insert(aborts[i].us.end(), second.abort_latency.us.begin(), second.abort_latency.us.end());
    }
    for (std::size_t i = 0; i < points.size(); ++i) {
        points[i].p50_ms = percentile_ms(commits[i].us, 0.5);
        points[i].p99_ms = percentile_ms(commits[i].us, 0.99);
        points[i].abort_p50_ms = percentile_ms(aborts[i].us, 0.5);
    }
    return points;
}

}  // namespace indoubt::view
