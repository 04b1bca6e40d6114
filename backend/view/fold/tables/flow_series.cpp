// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/tables/flow_series.h"

#include <algorithm>
#include <utility>

#include "view/fold/flow_summary.h"

namespace indoubt::view {

namespace {

constexpr std::size_t latency_samples_max = 256;
constexpr std::size_t latency_samples_old = 32;
constexpr std::int64_t fresh_seconds = 900;  // buckets older than this keep fewer samples
constexpr std::size_t buckets_max = 86400;

}  // namespace

FlowBucket* FlowSeries::bucket(std::int64_t hlc) {
    const std::int64_t second = hlc / 1'000'000'000;
    if (m_buckets.empty() || m_buckets.back().second < second) {
        FlowBucket fresh;
        fresh.second = second;
        m_buckets.push_back(std::move(fresh));
        if (m_buckets.size() > buckets_max) m_buckets.pop_front();
        if (m_buckets.size() > fresh_seconds) {
            FlowBucket& old = m_buckets.edit(m_buckets.size() - 1 - fresh_seconds);
            for (auto* one : {&old.latency, &old.abort_latency})
                if (one->us.size() > latency_samples_old) {
                    one->us.resize(latency_samples_old);
                    one->us.shrink_to_fit();
                }
        }
        return &m_buckets.edit(m_buckets.size() - 1);
    }
    for (std::size_t i = m_buckets.size(); i-- > 0 && m_buckets.size() - i <= 16;) {
        if (m_buckets[i].second == second) return &m_buckets.edit(i);
        if (m_buckets[i].second < second) return nullptr;
    }
    return nullptr;
}

void FlowSeries::restore(const events::Event& summary) {
    auto [bucket, begun_before, commit_hlc] = bucket_of(summary);
    if (m_since == 0) m_since = bucket.second;
    m_begun += begun_before;
    m_last_commit_hlc = std::max(m_last_commit_hlc, commit_hlc);
    if (!m_buckets.empty() && m_buckets.back().second >= bucket.second) return;
    m_buckets.push_back(std::move(bucket));
    if (m_buckets.size() > buckets_max) m_buckets.pop_front();
}

// A payment that is still in doubt was so at the end of each of these seconds, including those without events.
void FlowSeries::roll_over(std::int64_t second, std::int64_t since) {
    if (m_buckets.empty() || since == 0) return;
    const auto at_end_of = [since](std::int64_t of) { return (of + 1) * 1'000'000'000 - since; };
    const std::int64_t known = m_buckets.back().second;
    if (at_end_of(known) > m_buckets.back().oldest_in_doubt_ns) m_buckets.edit(m_buckets.size() - 1).oldest_in_doubt_ns = at_end_of(known);
    for (std::int64_t quiet = std::max(known + 1, second - static_cast<std::int64_t>(buckets_max)); quiet < second; ++quiet)
        if (FlowBucket* empty = bucket(quiet * 1'000'000'000)) empty->oldest_in_doubt_ns = at_end_of(quiet);
}

void FlowSeries::count_end(const Transaction& tx) {
    FlowBucket* now = bucket(tx.ended_hlc);
    if (!now) return;
    if (is_xa(tx.xid)) ++(tx.decision == Outcome::commit ? now->committed : now->aborted);
    const std::int64_t us = std::clamp<std::int64_t>(tx.age_ns(tx.ended_hlc) / 1000, 0, 0xffffffff);
    // Reservoir sampling (Vitter 1985, algorithm R) with a hash as the random number, so that every fold of the same events agrees.
    auto& latency = tx.decision == Outcome::commit ? now->latency : now->abort_latency;
    const std::uint32_t count = latency.count++;
    if (latency.us.size() < latency_samples_max) {
        latency.us.push_back(static_cast<std::uint32_t>(us));
    } else {
        const std::uint64_t at = base::mix64(base::hash_value(tx.xid)) % (count + 1);
        if (at < latency_samples_max) latency.us[at] = static_cast<std::uint32_t>(us);
    }
}

std::vector<FlowBucket> FlowSeries::buckets(std::int64_t from_second) const {
    std::vector<FlowBucket> copies;
    std::size_t first = m_buckets.size();
    while (first > 0 && m_buckets[first - 1].second >= from_second) --first;
    copies.reserve(m_buckets.size() - first);
    for (std::size_t i = first; i < m_buckets.size(); ++i) copies.push_back(m_buckets[i]);
    return copies;
}

void FlowSeries::count_event(std::int64_t hlc) {
    if (FlowBucket* now = bucket(hlc)) ++now->events;
}

void FlowSeries::count_begin(std::int64_t hlc) {
    ++m_begun;
    if (FlowBucket* now = bucket(hlc)) ++now->begun;
}

void FlowSeries::count_rejected(std::uint64_t payments, std::int64_t hlc) {
    if (FlowBucket* now = payments == 0 ? nullptr : bucket(hlc)) now->rejected += static_cast<std::uint32_t>(payments);
}

void FlowSeries::count_decision(Outcome outcome, TransactionKind kind, std::int64_t hlc) {
    if (outcome == Outcome::commit) m_last_commit_hlc = std::max(m_last_commit_hlc, hlc);
    if (kind == TransactionKind::xa) return;
    if (FlowBucket* now = bucket(hlc)) ++(outcome == Outcome::commit ? now->committed : now->aborted);
}

void FlowSeries::count_doubt(std::int64_t since_hlc, std::int64_t until_hlc) {
    if (FlowBucket* now = bucket(until_hlc)) now->oldest_in_doubt_ns = std::max(now->oldest_in_doubt_ns, until_hlc - since_hlc);
}

}  // namespace indoubt::view
