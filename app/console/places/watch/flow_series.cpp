// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/flow_series.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "view/export/flow_points.h"
#include "view/fold/view.h"

namespace indoubt::console::watch {

namespace {

constexpr double nothing = std::numeric_limits<double>::quiet_NaN();

double orGap(double ms) { return ms < 0 ? nothing : ms; }

void addBars(std::vector<view::FlowPoint>& points, const summary::Flow& flow, std::int64_t width) {
    for (std::size_t i = 0; i < flow.bars.size() && !points.empty(); ++i) {
        const std::int64_t offset = flow.from_s + static_cast<std::int64_t>(i) * flow.bucket_s - points.front().second;
        if (offset < 0 || offset / width >= std::ssize(points)) continue;
        const summary::Bar& bar = flow.bars[i];
        view::FlowPoint& point = points[static_cast<std::size_t>(offset / width)];
        point.committed += static_cast<std::uint32_t>(bar.committed);
        point.aborted += static_cast<std::uint32_t>(bar.aborted);
        point.rejected += static_cast<std::uint32_t>(bar.rejected);
        if (bar.p50_us < 0) continue;
        point.p50_ms = std::max(point.p50_ms, static_cast<double>(bar.p50_us) / 1000);
        point.p99_ms = std::max(point.p99_ms, static_cast<double>(bar.p99_us) / 1000);
    }
}

}  // namespace

FlowSeries flowSeries(const view::View& view, std::int64_t nowHlc, const FlowWindow& window, std::int64_t begunSecond, bool more,
                      const summary::Flow* before) {
    FlowSeries series;
    const std::int64_t now = nowHlc / 1'000'000'000, width = window.bucketSeconds;
    // Buckets stand on multiples of their width, so that a line does not crawl while time goes on.
    const std::int64_t last = now / width, first = (now - window.spanSeconds) / width + 1;
    series.lastCommitSecond = view.last_commit_hlc() / 1'000'000'000;
    constexpr std::int64_t before_seconds = 10, back_most = 3600;  // a stop of long ago is not worth reading a day
    series.lastSettledSecond = series.lastCommitSecond;
    const std::int64_t from = std::min(first * width, std::max(series.lastCommitSecond - before_seconds + 1, first * width - back_most));
    auto flow = view.flow(from);
    const std::int64_t begun = begunSecond ? begunSecond : now;
    constexpr std::int64_t recent_seconds = 5;
    const std::int64_t counted = more ? std::clamp<std::int64_t>(now - begun, 0, recent_seconds) : recent_seconds;
    std::erase_if(flow, [now](const auto& second) { return second.second > now; });
    auto later = flow;
    for (auto& second : later)
        if (before && second.second < before->until_s) second.committed = second.aborted = second.rejected = 0;  // The bars count them.
    auto points = view::flow_points(later, first * width, last * width, width);
    if (before) addBars(points, *before, width);
    std::vector<std::uint32_t> recent;
    std::int64_t beganBefore = 0;  // of those ten seconds the first in which anything was committed
    for (const auto& second : flow) {
        if (series.lastCommitSecond - second.second < before_seconds && second.second <= series.lastCommitSecond && (second.committed > 0 || beganBefore != 0)) {
            if (beganBefore == 0) beganBefore = second.second;
            series.commitsBefore += second.committed;
        }
        if (!second.latency.us.empty()) series.lastSettledSecond = std::max(series.lastSettledSecond, second.second);
        if (second.second / width < first) continue;
        if (now - second.second <= counted && second.second < now) {
            series.commitsNow += second.committed / static_cast<double>(counted);
            recent.insert(recent.end(), second.latency.us.begin(), second.latency.us.end());
        }
    }
    if (beganBefore) series.commitsBefore /= static_cast<double>(series.lastCommitSecond - beganBefore + 1);
    if (counted == 0) series.commitsNow = -1;
    series.p50Now = view::percentile_ms(recent, 0.5);
    const std::int64_t waiting = view.oldest_in_doubt_ns(nowHlc);
    for (std::int64_t i = first; i <= last; ++i) {
        const view::FlowPoint& point = points[static_cast<std::size_t>(i - first)];
        if ((i + 1) * width <= begun || (more && i * width < begun)) continue;  // before the cluster's first event there is no line, not a line at zero
        if (i == last && width > 1 && now - i * width < width / 2) continue;  // just begun: would look like a drop
        const double seconds = static_cast<double>(std::min(width, now - i * width + 1));
        series.times.push_back(static_cast<double>((i * width + width / 2) * 1000));
        series.commits.push_back(point.committed / seconds);
        series.aborts.push_back(point.aborted / seconds);
        series.rejections.push_back(point.rejected / seconds);
        series.p50.push_back(orGap(point.p50_ms));
        series.p99.push_back(orGap(point.p99_ms));
        series.abortP50.push_back(orGap(point.abort_p50_ms));
        // While nothing happens no event makes a bucket, and yet what waits grows older.
        const std::int64_t then = i == last ? nowHlc : ((i + 1) * width) * 1'000'000'000;
        const std::int64_t oldest = std::max(point.oldest_in_doubt_ns, waiting - (nowHlc - then));
        series.oldest.push_back(oldest > 0 ? std::max(1.0, static_cast<double>(oldest) / 1e6) : nothing);
    }
    // The second under way counts only half; the one before it is whole.
    if (series.commits.size() > 1 && width == 1) {
        series.times.pop_back();
        for (auto* line : {&series.commits, &series.aborts, &series.rejections, &series.p50, &series.p99, &series.abortP50, &series.oldest}) line->pop_back();
    }
    series.oldestNow = static_cast<double>(waiting) / 1e6;
    return series;
}

}  // namespace indoubt::console::watch
