// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/flow_summary.h"
#include "base/text.h"
#include "view/fold/history_gaps.h"
#include "view/fold/view.h"

#include <algorithm>
#include <sstream>

namespace indoubt::view {
namespace {

constexpr std::string_view marker = "payments before: ";
constexpr std::int64_t second_ns = 1'000'000'000;
constexpr std::size_t samples_kept = 24, samples_most = 256;

// The bucket width by age. A chart of one minute has a point for each second, and so on. Each width reaches back further than its chart,
// because the displayed range may be shifted.
struct Grain {
    std::int64_t back, width;  // seconds
};
constexpr Grain grains[] = {{120, 1}, {1'200, 6}, {4'800, 24}, {100'000, 600}};

std::int64_t begin_of(std::int64_t second, std::int64_t newest, std::int64_t since) {
    std::int64_t width = 1;
    for (const Grain& grain : grains) {
        width = grain.width;
        if (newest - second < grain.back) break;
    }
    return std::max(second / width * width, since);
}

void add(FlowBucket::Latency& to, const FlowBucket::Latency& more) {
    to.count += more.count;
    to.us.insert(to.us.end(), more.us.begin(), more.us.end());
}

// Keeps evenly spaced samples from the shortest to the longest, which preserves the percentiles.
void put(std::ostringstream& out, FlowBucket::Latency latency) {
    std::sort(latency.us.begin(), latency.us.end());
    const std::size_t all = latency.us.size(), kept = std::min(all, samples_kept);
    out << ' ' << latency.count << ' ' << kept;
    for (std::size_t i = 0; i < kept; ++i) out << ' ' << latency.us[(2 * i + 1) * all / (2 * kept)];
}

void take(std::istringstream& in, FlowBucket::Latency& latency) {
    std::size_t kept = 0;
    in >> latency.count >> kept;
    std::uint32_t us = 0;
    for (std::size_t i = 0; i < std::min(kept, samples_most) && in >> us; ++i) latency.us.push_back(us);
}

void subtract_added(std::vector<FlowBucket>& flow, const std::vector<FlowBucket>& with_more) {
    for (FlowBucket& bucket : flow) {
        const auto more = std::ranges::lower_bound(with_more, bucket.second, {}, &FlowBucket::second);
        if (more == with_more.end() || more->second != bucket.second) continue;
        for (const auto count : {&FlowBucket::begun, &FlowBucket::committed, &FlowBucket::aborted})
            bucket.*count -= std::min(bucket.*count, (*more).*count - bucket.*count);
    }
}

events::Event delivered(NodeId node, const FlowSummary& of) {
    const FlowBucket& bucket = of.bucket;
    std::ostringstream text;
    text << marker << of.begun_before << ' ' << of.last_commit_hlc << ' ' << bucket.begun << ' ' << bucket.committed << ' '
         << bucket.aborted << ' ' << bucket.oldest_in_doubt_ns;
    put(text, bucket.latency);
    put(text, bucket.abort_latency);
    return synthetic_event(events::EventKind::note, node, bucket.second * second_ns, base::verbatim(text.str()),
                           events::NoteTopic::flow_summary);
}

}  // namespace

bool tells_flow(const events::Event& event) {
    return event.kind == events::EventKind::note && event.seq == 0 && event.xid.empty() && event.topic() == events::NoteTopic::flow_summary;
}

std::vector<events::Event> flow_summary(const View& view, std::int64_t since, std::uint64_t begun, const View* refolded) {
    std::vector<events::Event> events;
    if (view.nodes().empty()) return events;
    const NodeId node = view.nodes().front().node;
    auto flow = view.flow(since);
    if (refolded) subtract_added(flow, refolded->flow(since));
    const std::int64_t newest = flow.empty() ? since : flow.back().second, committed = view.last_commit_hlc() / second_ns;
    // The first event marks the time from which the figures are complete, even if its bucket is empty.
    FlowSummary sum{.bucket = {}, .begun_before = begun, .last_commit_hlc = committed < since ? view.last_commit_hlc() : 0};
    sum.bucket.second = since;
    for (const FlowBucket& second : flow) {
        if (const std::int64_t begin = begin_of(second.second, newest, since); begin > sum.bucket.second) {
            events.push_back(delivered(node, sum));
            sum = {};
            sum.bucket.second = begin;
        }
        sum.bucket.begun += second.begun;
        sum.bucket.committed += second.committed;
        sum.bucket.aborted += second.aborted;
        sum.bucket.oldest_in_doubt_ns = std::max(sum.bucket.oldest_in_doubt_ns, second.oldest_in_doubt_ns);
        add(sum.bucket.latency, second.latency);
        add(sum.bucket.abort_latency, second.abort_latency);
        if (second.second == committed) sum.last_commit_hlc = view.last_commit_hlc();
    }
    events.push_back(delivered(node, sum));
    return events;
}

FlowSummary bucket_of(const events::Event& event) {
    FlowSummary delivered;
    FlowBucket& bucket = delivered.bucket;
    bucket.second = event.hlc / second_ns;
    std::istringstream in{event.note()->detail().english()};
    in >> delivered.begun_before >> delivered.last_commit_hlc >> bucket.begun >> bucket.committed >> bucket.aborted >>
        bucket.oldest_in_doubt_ns;
    take(in, bucket.latency);
    take(in, bucket.abort_latency);
    return delivered;
}

}  // namespace indoubt::view
