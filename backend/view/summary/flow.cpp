// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/flow.h"

#include <algorithm>

namespace indoubt::summary {

namespace {

constexpr std::int64_t minute_s = 60, hour_s = 3600, day_s = 86'400;

// The bar width has the same resolution as in view/fold/flow_summary.cpp, and limits the number of bars so that they stay readable.
std::int64_t bucket_of_span(std::int64_t seconds) {
    if (seconds <= 4'800) return seconds <= 120 ? 1 : seconds <= 1'200 ? 6 : 24;
    constexpr std::int64_t most = 300;
    for (const std::int64_t width : {10 * minute_s, 30 * minute_s, hour_s, 2 * hour_s, 6 * hour_s, day_s, 7 * day_s})
        if (seconds / width <= most) return width;
    return 30 * day_s;
}

}  // namespace

FlowCounter::FlowCounter(Span span) : m_span(span), m_first_hlc(span.until_hlc), m_last_hlc(span.from_hlc) {
    const std::int64_t begin_s = span.from_hlc / ns_per_second;
    m_flow.until_s = (span.until_hlc + ns_per_second - 1) / ns_per_second;
    m_flow.bucket_s = bucket_of_span(m_flow.until_s - begin_s);
    m_flow.from_s = begin_s / m_flow.bucket_s * m_flow.bucket_s;
    m_flow.bars.resize(static_cast<std::size_t>((m_flow.until_s - m_flow.from_s + m_flow.bucket_s - 1) / m_flow.bucket_s));
    m_latencies.resize(m_flow.bars.size());
}

void FlowCounter::add(const Tally& tally) {
    if (tally.totals.empty()) return;
    m_any_payment = true;
    m_first_hlc = std::min(m_first_hlc, std::max(tally.first_begun_hlc, m_span.from_hlc));
    m_last_hlc = std::max(m_last_hlc, std::min(tally.last_ended_hlc, m_span.until_hlc));
    for (const Second& second : tally.seconds) {
        add_to_charts(second);
        const Span commits{std::max(second.first_commit_hlc, m_span.from_hlc), std::min(second.last_commit_hlc, m_span.until_hlc)};
        if (second.committed == 0 || commits.from_hlc > commits.until_hlc) continue;
        Span& known = m_commits.try_emplace(second.second, commits).first->second;
        known = {std::min(known.from_hlc, commits.from_hlc), std::max(known.until_hlc, commits.until_hlc)};
    }
}

void FlowCounter::add_rejected(std::uint64_t payments, std::int64_t hlc) {
    const auto index = static_cast<std::size_t>((hlc / ns_per_second - m_flow.from_s) / m_flow.bucket_s);
    if (index < m_flow.bars.size()) m_flow.bars[index].rejected += payments;
    m_flow.all.rejected += payments;
}

void FlowCounter::add_to_charts(const Second& second) {
    if (second.second < m_flow.from_s || second.second >= m_flow.until_s) return;
    const auto index = static_cast<std::size_t>((second.second - m_flow.from_s) / m_flow.bucket_s);
    for (Bar* bar : {&m_flow.bars[index], &m_flow.all}) {
        bar->committed += second.committed;
        bar->aborted += second.aborted;
    }
    if (second.latency.empty()) return;
    m_latencies[index].add(second);
    const bool earlier = m_flow.longest_at_s == 0 || second.second < m_flow.longest_at_s;
    if (second.longest_us > m_flow.longest_us || (second.longest_us == m_flow.longest_us && earlier)) {
        m_flow.longest_us = second.longest_us;
        m_flow.longest_at_s = second.second;
    }
}

Flow FlowCounter::flow() const {
    Flow result = m_flow;
    const auto fill = [](Bar& bar, const Histogram& latencies) {
        bar.p50_us = latencies.percentile(50);
        bar.p99_us = latencies.percentile(99);
    };
    Histogram all;
    for (std::size_t i = 0; i < result.bars.size(); ++i) {
        fill(result.bars[i], m_latencies[i]);
        all.add(m_latencies[i]);
    }
    fill(result.all, all);
    if (result.all.committed + result.all.aborted + result.all.rejected == 0) result.bars.clear();
    return result;
}

void FlowCounter::end_pause_at(std::int64_t hlc) {
    constexpr std::int64_t noticed_ns = 3 * ns_per_second;
    const std::int64_t from = m_closed_commit_hlc != 0 ? m_closed_commit_hlc : m_first_hlc;
    if (hlc - from >= noticed_ns && hlc - from > m_longest.length_ns) m_longest = {false, from, hlc - from};
}

void FlowCounter::close_before(std::int64_t hlc) {
    for (auto next = m_commits.begin(); next != m_commits.end() && next->first < hlc / ns_per_second; next = m_commits.erase(next)) {
        end_pause_at(next->second.from_hlc);
        m_closed_commit_hlc = next->second.until_hlc;
    }
}

Pause FlowCounter::pause(bool lasts) {
    close_before(m_span.until_hlc + ns_per_second);
    if (m_closed_commit_hlc == 0) return {m_any_payment, 0, 0};
    end_pause_at(lasts ? m_span.until_hlc : m_last_hlc);
    return m_longest;
}

}  // namespace indoubt::summary
