// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/flow_plots.h"

#include <algorithm>

#include "base/duration_text.h"

namespace indoubt::report {

namespace {

constexpr std::int64_t second_ns = 1'000'000'000, minute_s = 60, hour_s = 3600, day_s = 86'400;

// Formats a time of day, with its date if the chart spans several days.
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
    const std::int64_t ahead = view::shown_ns(from_s * second_ns, zone) / second_ns - from_s;  // days begin at local midnight
    std::vector<Plot::Mark> ticks;
    for (std::int64_t at = ((from_s + ahead + step - 1) / step) * step - ahead; at < until_s; at += step) {
        const std::string whole = time_text(at * second_ns, zone);
        ticks.push_back({static_cast<double>(at - from_s) / static_cast<double>(bucket_s),
                         step >= day_s ? whole.substr(5, 5) : whole.substr(11, step >= minute_s ? 5 : 8)});
    }
    return ticks;
}

Text took(std::int64_t us) { return base::duration_text(us * 1000); }
double plotted_ms(std::int64_t us) { return us < 0 ? -1 : static_cast<double>(us) / 1000; }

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
    plot.trouble = msg("incident");
    return plot;
}

// A last bar that covers a shorter interval would look like a drop.
Text bars_text(std::int64_t from_s, std::int64_t until_s, std::int64_t bucket_s) {
    const std::int64_t rest = (until_s - from_s) % bucket_s;
    const Text each = base::duration_text(bucket_s * second_ns);
    return rest == 0 ? msg("Each bar covers %1.", each)
                     : msg("Each bar covers %1; the last covers %2.", each, base::duration_text(rest * second_ns));
}

Plot outcomes(Plot plot, const summary::Flow& flow, const Clock& clock, bool statuses) {
    plot.title = msg("Payments by outcome");
    plot.series = {{statuses ? msg("paid") : msg("committed"), Series::Look::full, {}},
                   {statuses ? msg("failed") : msg("aborted"), Series::Look::hollow, {}}};
    for (const summary::Bar& bar : flow.bars) {
        plot.series[0].values.push_back(static_cast<double>(bar.committed));
        plot.series[1].values.push_back(static_cast<double>(bar.aborted));
    }
    const std::string paid = count_text(flow.all.committed), failed = count_text(flow.all.aborted);
    plot.caption = {statuses ? msg("Paid: %1, failed: %2.", paid, failed) : msg("Committed: %1, aborted: %2.", paid, failed),
                    msg("The chart runs from %1 until %2.", clock(flow.from_s), clock(flow.until_s)),
                    bars_text(flow.from_s, flow.until_s, flow.bucket_s)};
    if (flow.all.rejected > 0) {
        Series& rejected = plot.series.emplace_back(Series{msg("rejected"), Series::Look::grey, {}});
        for (const summary::Bar& bar : flow.bars) rejected.values.push_back(static_cast<double>(bar.rejected));
        plot.caption.push_back(msg("Rejected: %1.", count_text(flow.all.rejected)));
    }
    // The tables count these as open.
    if (flow.unbooked == 1) plot.caption.push_back(msg("1 of the paid payments has not been posted at all participants yet."));
    if (flow.unbooked > 1)
        plot.caption.push_back(msg("%1 of the paid payments have not been posted at all participants yet.", count_text(flow.unbooked)));
    return plot;
}

Plot latencies(Plot plot, const summary::Flow& flow, const Clock& clock) {
    plot.title = msg("Commit latency");
    plot.durations = true;
    plot.series = {{msg("median"), Series::Look::line, {}}, {msg("p99"), Series::Look::dashed, {}}};
    for (const summary::Bar& bar : flow.bars) {
        plot.series[0].values.push_back(plotted_ms(bar.p50_us));
        plot.series[1].values.push_back(plotted_ms(bar.p99_us));
    }
    plot.caption = {msg("Commit latency: median %1, p99 %2.", took(flow.all.p50_us), took(flow.all.p99_us)),
                    msg("The slowest commit finished at %1 and took %2.", clock(flow.longest_at_s), took(flow.longest_us)),
                    msg("Percentiles come from a histogram and are rounded up to two significant digits.")};
    return plot;
}

}  // namespace

std::vector<Plot> flow_plots(const summary::Flow& flow, const std::vector<Trouble>& troubles, view::Zone zone, bool statuses) {
    if (flow.bars.empty() || flow.bucket_s <= 0) return {};
    const Plot empty = frame(flow.from_s, flow.until_s, flow.bucket_s, troubles, zone);
    const Clock clock{zone, flow.until_s - flow.from_s > day_s};
    std::vector<Plot> plots{outcomes(empty, flow, clock, statuses)};
    if (flow.longest_at_s != 0) plots.push_back(latencies(empty, flow, clock));
    return plots;
}

}  // namespace indoubt::report
