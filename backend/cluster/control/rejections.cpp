// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/control/rejections.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/text.h"
#include "view/fold/causes/rejections.h"

namespace indoubt::cluster {
namespace {
constexpr std::chrono::seconds report_every{1};
constexpr std::int64_t ns_per_second = 1'000'000'000;
constexpr std::uint64_t kept_per_day = 100'000;
}  // namespace

Rejections::Rejections(operators::Hub& hub, const HostClock& clock) : m_hub(hub), m_source(hub.add_source()), m_clock(clock) {}

void Rejections::stop() {
    m_task.stop();
    report();
}

void Rejections::add(base::NodeId node, const Text& why, events::PaymentPtr payment, const events::ProtocolChoice& protocol) {
    Rejection rejection{node, why, std::move(payment), protocol, m_clock.host_ns()};
    if (count(rejection) && m_share) m_share(std::move(rejection));
}

bool Rejections::count(const Rejection& rejection) {
    const auto& [node, why, payment, protocol, at_hlc] = rejection;
    const Time now = std::chrono::steady_clock::now();
    const std::int64_t hlc = std::min(at_hlc, m_clock.host_ns());  // The clock of another gateway may be ahead.
    bool keep = false;
    {
        const std::lock_guard lock(m_mutex);
        if (!m_keys.add(payment->idempotency_key, now)) return false;
        m_latest_hlc = std::max(m_latest_hlc, hlc);
        if (m_counts.empty()) m_task.wake(report_every);
        auto& counts = m_counts[{hlc / ns_per_second, node, why, payment->amount.currency}];
        const std::int64_t minor = std::max<std::int64_t>(payment->amount.minor, 0);
        if (counts.empty() || counts.back().minor > INT64_MAX - minor) counts.emplace_back();
        ++counts.back().payments;
        counts.back().minor += minor;
        const std::int64_t day = std::chrono::floor<std::chrono::days>(std::chrono::nanoseconds(hlc)).count();
        if (day > m_kept_day) m_kept = 0;
        m_kept_day = std::max(m_kept_day, day);
        keep = ++m_kept <= kept_per_day;
    }
    m_hub.turn_away(view::rejected_payment(payment, protocol, node, why, hlc), keep);
    return true;
}

// The events carry the time of the rejections, because the node may be back by now.
void Rejections::report() {
    const std::lock_guard lock(m_mutex);
    if (m_counts.empty()) m_keys.forget_old(std::chrono::steady_clock::now());
    if (!m_keys.empty()) m_task.wake(RecentKeys::known_for);  // to free the keys after the outage
    if (m_counts.empty()) return;
    std::vector<events::Event> reported;
    for (const auto& [key, counts] : m_counts) {
        const auto& [second, node, why, currency] = key;
        const std::int64_t hlc = std::min(m_latest_hlc, (second + 1) * ns_per_second - 1);
        for (const Count& count : counts) {
            reported.push_back(view::rejected_at(node, count.payments, why, hlc, {count.minor, currency}));
            reported.back().seq = ++m_reported;
        }
    }
    m_counts.clear();
    m_source.push(std::move(reported));
}

}  // namespace indoubt::cluster
