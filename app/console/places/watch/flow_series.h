// SPDX-License-Identifier: GPL-3.0-or-later
// The flow charts' series out of the view's seconds: bucketed, the worst value kept. Pure; runs on a worker.
#pragma once
#include <QVector>
#include <cstdint>

#include "view/fold/rows.h"
#include "view/summary/range_summary.h"

namespace indoubt::console::watch {

struct FlowWindow {
    std::int64_t spanSeconds = 900;
    std::int64_t bucketSeconds = 6;
};
inline constexpr FlowWindow flowWindows[] = {{60, 1}, {900, 6}, {3600, 24}, {86400, 600}};

struct FlowSeries {
    QVector<double> times;                       // ms, middle of the bucket
    QVector<double> commits, aborts, rejections; // per second
    QVector<double> p50, p99, abortP50;          // ms from begin to decision; NaN without one. p50 and p99 are of commits
    QVector<double> oldest;                      // ms; NaN when nothing was in doubt
    double commitsNow = 0, commitsBefore = 0;    // per second, last 5 s (below 0: not known); the ten seconds up to the last commit
    double p50Now = 0, oldestNow = 0;            // ms; p50Now < 0: nothing committed within the last 5 s
    std::int64_t lastCommitSecond = 0;           // 0: none is known
    std::int64_t lastSettledSecond = 0;          // when the last commit had reached all its branches, as the latencies count it
};
// `begunSecond`: of the cluster's first event; before it there is no line. `more`: there was something before, and nobody has a whole second of
// it. `before`: null, or the read model's figures, which replace the view's up to their end. Their bars are as wide as the window's.
FlowSeries flowSeries(const view::View& view, std::int64_t nowHlc, const FlowWindow& window, std::int64_t begunSecond, bool more = false,
                      const summary::Flow* before = nullptr);

}  // namespace indoubt::console::watch
