// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/disk_gauge.h"

#include <algorithm>

namespace indoubt::cluster {

using namespace std::chrono_literals;

const view::DiskFacts& DiskGauge::measure(const std::filesystem::path& file) {
    const Time now = std::chrono::steady_clock::now();
    if (now < m_next) return m_facts;
    m_next = now + 250ms;
    std::error_code error;
    const auto space = std::filesystem::space(file.parent_path(), error);
    return error ? m_facts = {} : add(now, space.available, space.capacity);
}

const view::DiskFacts& DiskGauge::add(Time now, std::uint64_t free_bytes, std::uint64_t size_bytes) {
    constexpr std::uint64_t reserve_bytes_max = 500'000'000;
    constexpr auto observed_min = 15min, observed_max = 360min;
    m_facts = {free_bytes, size_bytes, std::min(reserve_bytes_max, size_bytes / 10)};
    // The rate from before space was freed says nothing any more.
    if (!m_samples.empty() && free_bytes > m_samples.front().free_bytes) m_samples.clear();
    if (m_samples.empty() || now - m_samples.back().at >= 1min) m_samples.push_back({now, free_bytes});
    while (now - m_samples.front().at > observed_max) m_samples.pop_front();
    const Sample& oldest = m_samples.front();
    if (now - oldest.at < observed_min || free_bytes >= oldest.free_bytes || m_facts.below_reserve()) return m_facts;
    const double bytes_per_s = static_cast<double>(oldest.free_bytes - free_bytes) / std::chrono::duration<double>(now - oldest.at).count();
    constexpr double century_s = 100 * 365.25 * 24 * 3600;
    m_facts.lasts_s =
        static_cast<std::int64_t>(std::clamp(static_cast<double>(free_bytes - m_facts.reserve_bytes) / bytes_per_s, 1.0, century_s));
    return m_facts;
}

}  // namespace indoubt::cluster
