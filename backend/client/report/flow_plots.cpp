// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/flow_plots.h"

#include <algorithm>

#include "base/duration_text.h"
#include "view/export/flow_points.h"

namespace indoubt::report {

namespace {

constexpr std::int64_t second_ns = 1'000'000'000, minute_s = 60, hour_s = 3600, day_s = 86'400;

// As fine as a state tells the seconds before it (view/fold/flow_summary.cpp), and never so many bars that they run together.
std::int64_t bucket_of_span(std::int64_t seconds) {
    if (seconds <= 4'800) return seconds <= 120 ? 1 : seconds <= 1'200 ? 6 : 24;
    constexpr std::int64_t most = 300;
    for (const std::int64_t width : {10 * minute_s, 30 * minute_s, hour_s, 2 * hour_s, 6 * hour_s, day_s, 7 * day_s})
        if (seconds / width <= most) return width;
    return 30 * day_s;
}

// What a clock shows, with its date where the chart has several days.
struct Clock {
    view::Zone zone = nullptr;
    bool with_date = false;
    std::string operator()(std::int64_t at_s) const {
        const std::string whole = time_text(at_s * second_ns, zone);
        return with_date ? whole.substr(0, 16) : whole.substr(11, 8);
    }
};

std::vector<Plot::Mark> ticks_of(std::int64_t from_s, std::int64_t until_s, std::int64_t bucket_s, view::Zone zone) {
    constexpr std::int64_t most = 6;
    std::int64_t step = 30 * day_s;
    for (const std::int64_t one : {std::int64_t{1}, std::int64_t{2}, std::int64_t{5}, std::int64_t{10}, std::int64_t{15}, std::int64_t{30},
                                   minute_s, 2 * minute_s, 5 * minute_s, 10 * minute_s, 15 * minute_s, 30 * minute_s, hour_s, 2 * hour_s,
                                   4 * hour_s, 8 * hour_s, day_s, 2 * day_s, 7 * day_s})
        if ((until_s - from_s) / one <= most) {
            step = one;
            break;
        }
    const std::int64_t ahead = view::shown_ns(from_s * second_ns, zone) / second_ns - from_s;  // a day begins when its clocks say so
    std::vector<Plot::Mark> ticks;
    for (std::int64_t at = ((from_s + ahead + step - 1) / step) * step - ahead; at < until_s; at += step) {
        const std::string whole = time_text(at * second_ns, zone);
        ticks.push_back({static_cast<double>(at - from_s) / static_cast<double>(bucket_s),
                         step >= day_s ? whole.substr(5, 5) : whole.substr(11, step >= minute_s ? 5 : 8)});
    }
    return ticks;
}

// Of all commits together: a second has samples of its payments, and each stands for as many as there were.
double commits_ms(const std::vector<view::FlowBucket>& flow, double share) {
    std::vector<std::pair<std::uint32_t, double>> samples;
    double all = 0;
    for (const auto& one : flow)
        for (const std::uint32_t us : one.latency.us) {
            const double weight = static_cast<double>(one.latency.count) / static_cast<double>(one.latency.us.size());
            samples.emplace_back(us, weight);
            all += weight;
        }
    std::sort(samples.begin(), samples.end());
    double below = 0;
    for (const auto& [us, weight] : samples)
        if (below += weight; below >= share * all) return us / 1000.0;
    return -1;
}

Text took(double ms) { return base::duration_text(static_cast<std::int64_t>(ms * 1e6)); }

Plot frame(std::int64_t from_s, std::int64_t until_s, std::int64_t bucket_s, const std::vector<Trouble>& troubles, view::Zone zone) {
    Plot plot;
    plot.from_s = from_s;
    plot.bucket_s = bucket_s;
    plot.ticks = ticks_of(from_s, until_s, bucket_s, zone);
    const auto place = [&](std::int64_t hlc) {
        return (static_cast<double>(hlc) / 1e9 - static_cast<double>(from_s)) / static_cast<double>(bucket_s);
    };
    for (const Trouble& one : troubles) {
        const double last = place(until_s * second_ns), begin = std::max(place(one.since_hlc), 0.0),
                     end = one.until_hlc == 0 ? last : std::min(place(one.until_hlc), last);
        if (end > begin) plot.troubles.emplace_back(begin, end);
    }
    plot.trouble = msg("something was wrong");
    return plot;
}

// A last bar of a shorter time would look like a drop.
Text bars_text(std::int64_t from_s, std::int64_t until_s, std::int64_t bucket_s) {
    const std::int64_t rest = (until_s - from_s) % bucket_s;
    const Text each = base::duration_text(bucket_s * second_ns);
    return rest == 0 ? msg("Each bar stands for %1.", each)
                     : msg("Each bar stands for %1, the last one for %2.", each, base::duration_text(rest * second_ns));
}

Plot outcomes(Plot plot, const std::vector<view::FlowPoint>& points, std::int64_t until_s, const Clock& clock) {
    plot.title = msg("Payments by outcome");
    plot.series = {{msg("committed"), Series::Look::full, {}}, {msg("aborted"), Series::Look::hollow, {}}};
    std::uint64_t committed = 0, aborted = 0;
    for (const auto& point : points) {
        plot.series[0].values.push_back(point.committed);
        plot.series[1].values.push_back(point.aborted);
        committed += point.committed;
        aborted += point.aborted;
    }
    plot.caption = {msg("Committed: %1, aborted: %2, from %3 until %4.", count_text(committed), count_text(aborted), clock(plot.from_s),
                        clock(until_s)),
                    bars_text(plot.from_s, until_s, plot.bucket_s)};
    return plot;
}

Plot latencies(Plot plot, const std::vector<view::FlowPoint>& points, const std::vector<view::FlowBucket>& flow, const Clock& clock) {
    plot.title = msg("How long commits took");
    plot.durations = true;
    plot.series = {{msg("half of them at most"), Series::Look::line, {}}, {msg("99 of 100 at most"), Series::Look::dashed, {}}};
    for (const auto& point : points) {
        plot.series[0].values.push_back(point.p50_ms);
        plot.series[1].values.push_back(point.p99_ms);
    }
    std::int64_t worst_s = 0;
    std::uint32_t worst_us = 0;
    for (const auto& one : flow)
        for (const std::uint32_t us : one.latency.us)
            if (worst_s == 0 || us > worst_us) worst_s = one.second, worst_us = us;
    if (worst_s == 0) return plot;
    plot.caption = {
        msg("Half of the commits took at most %1, 99 of 100 at most %2.", took(commits_ms(flow, 0.5)), took(commits_ms(flow, 0.99))),
        msg("Those that ended everywhere at %1 took longest: up to %2.", clock(worst_s), took(worst_us / 1000.0))};
    return plot;
}

}  // namespace

std::vector<Plot> flow_plots(std::vector<view::FlowBucket> flow, Span span, std::int64_t known_since_s,
                             const std::vector<Trouble>& troubles, view::Zone zone) {
    const std::int64_t until_s = (span.until_hlc + second_ns - 1) / second_ns;
    const std::int64_t begin_s = std::max(span.from_hlc / second_ns, known_since_s), bucket_s = bucket_of_span(until_s - begin_s);
    const std::int64_t from_s = begin_s / bucket_s * bucket_s;
    std::erase_if(flow, [&](const auto& one) { return one.second < from_s || one.second >= until_s; });
    if (until_s <= from_s || std::none_of(flow.begin(), flow.end(), [](const auto& one) { return one.committed + one.aborted > 0; }))
        return {};
    const auto points = view::flow_points(flow, from_s, until_s - 1, bucket_s);
    const Plot empty = frame(from_s, until_s, bucket_s, troubles, zone);
    const Clock clock{zone, until_s - from_s > day_s};
    std::vector<Plot> plots{outcomes(empty, points, until_s, clock)};
    if (Plot latency = latencies(empty, points, flow, clock); !latency.caption.empty()) plots.push_back(std::move(latency));
    return plots;
}

}  // namespace indoubt::report
