// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/summarise_day.h"

#include <algorithm>
#include <limits>
#include <map>
#include <string>
#include <utility>

#include "base/limits.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::summary {

namespace {

constexpr std::size_t day_hours_max = 50;
constexpr std::int64_t slow_after_ns = base::limits::stuck_after_ms * 1'000'000;

// A tally covers a minute and cannot be split between two hours.
bool are_valid_hours(const std::vector<std::int64_t>& hours, Span span) {
    return !hours.empty() && hours.size() <= day_hours_max && hours.front() == span.from_hlc && std::ranges::is_sorted(hours) &&
           std::ranges::all_of(hours, [](std::int64_t start) { return start % (60 * ns_per_second) == 0; });
}

void set_percentiles(Latency& latency, const Histogram& histogram) {
    if (histogram.bins.empty()) return;
    latency = {histogram.count(), histogram.percentile(50), histogram.percentile(99), histogram.longest_us, latency.slow};
}

base::Result<> add_day_payments(DaySummary& day, Source& source, Span span, const std::vector<std::int64_t>& starts) {
    day.hours.resize(starts.size());
    std::vector<Histogram> histograms(starts.size());
    const auto hour_of = [&](std::int64_t hlc) {
        return static_cast<std::size_t>(std::ranges::upper_bound(starts, hlc) - starts.begin() - 1);
    };
    const auto add_tally = [&](std::int64_t begun_hlc, const Tally& tally) {
        const std::size_t hour = hour_of(begun_hlc);
        for (const Group& group : tally.groups) {
            add(day.groups, group);
            if (group.outcome == events::Outcome::commit && !group.clearing()) add(day.hours[hour].committed, group.volumes);
        }
        for (const StatusVolumes& total : tally.payments) add(day.payments, total);
        for (const RiskTotal& total : tally.risk) add(day.risk, total);
        for (const Second& second : tally.seconds) histograms[hour].add(second);
    };
    const auto add_payment = [&](const view::TransactionPtr& payment) {
        Tally tally;
        tally.add(*payment);
        add_tally(payment->begun_hlc, tally);
        if (view::ended_paid(*payment) && payment->age_ns(0) > slow_after_ns) ++day.hours[hour_of(payment->begun_hlc)].latency.slow;
    };
    if (auto read = source.notable(span, 0, add_payment); !read) return read;
    if (auto read = source.tallies(span, add_tally); !read) return read;

    Histogram all;
    for (std::size_t hour = 0; hour < starts.size(); ++hour) {
        set_percentiles(day.hours[hour].latency, histograms[hour]);
        all.add(histograms[hour]);
        day.latency.slow += day.hours[hour].latency.slow;
    }
    set_percentiles(day.latency, all);
    return base::Ok{};
}

base::Result<> add_stuck(DaySummary& day, Source& source, std::int64_t now_hlc) {
    std::map<view::PaymentState, Volumes> states;
    auto read = source.notable({0, std::numeric_limits<std::int64_t>::max()}, now_hlc, [&](const view::TransactionPtr& payment) {
        if (view::damage_known(*payment)) add(day.damaged, volume_of(*payment));
        if (!payment->stuck(now_hlc)) return;
        add(states[payment->state], volume_of(*payment));
        for (const auto& [currency, minor] : payment->held()) add(day.on_hold, currency, minor);
        if (day.oldest_stuck_hlc == 0 || payment->begun_hlc < day.oldest_stuck_hlc) day.oldest_stuck_hlc = payment->begun_hlc;
    });
    for (auto& [state, volumes] : states) day.stuck.push_back({std::string(view::word(state)), std::move(volumes)});
    return read;
}

base::Result<> add_reviews(DaySummary& day, Source& source, Span span) {
    std::vector<std::int64_t> waits;
    auto read = source.reviews(span, [&](const view::Transaction& payment, RiskResult result, std::int64_t waited_ns) {
        add_assessed(day.risk, payment, result);
        if (result == RiskResult::released || result == RiskResult::rejected_in_review) waits.push_back(waited_ns);
    });
    if (waits.empty()) return read;
    std::ranges::sort(waits);
    day.review_median_ns = waits[(waits.size() - 1) / 2];
    day.review_longest_ns = waits.back();
    return read;
}

}  // namespace

base::Result<DaySummary> summarise_day(Source& source, Span span, const std::vector<std::int64_t>& hours, std::int64_t now_hlc) {
    if (!are_valid_hours(hours, span))
        return base::invalid_argument(
            msg("hours: expected at most %1 whole minutes in ascending order, starting with from_hlc", day_hours_max));
    DaySummary day;
    if (auto read = add_day_payments(day, source, span, hours); !read) return read.error();
    if (auto read = add_stuck(day, source, now_hlc); !read) return read.error();
    if (auto read = add_reviews(day, source, span); !read) return read.error();
    return day;
}

}  // namespace indoubt::summary
