// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/control/rejections.h"

#include <pthread.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "view/fold/rejections.h"

namespace indoubt::cluster {
namespace {
using namespace std::chrono_literals;
constexpr auto report_every = 1s, report_interval_max = 10s;
constexpr int reports_in_all = 60;  // about so many events in the time that it has lasted, if not more often than that
}  // namespace

Rejections::Rejections(operators::Hub& hub, const HostClock& clock) : m_hub(hub), m_source(hub.add_source()), m_clock(clock) {
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), "turned-away");
        run();
    });
}

void Rejections::stop() {
    {
        const std::lock_guard lock(m_mutex);
        m_stopping = true;
    }
    m_changed.notify_all();
    if (m_thread.joinable()) m_thread.join();
}

void Rejections::add(base::NodeId node, const std::string& why, events::PaymentPtr payment, const events::ProtocolChoice& protocol) {
    const Time now = std::chrono::steady_clock::now();
    std::int64_t hlc = 0;
    {
        const std::lock_guard lock(m_mutex);
        if (now - m_latest > RecentKeys::known_for) m_since = now;
        m_latest = now;
        if (!m_keys.add(payment->idempotency_key, now)) return;
        hlc = m_latest_hlc = m_clock.host_ns();
        ++m_counts[{node, why}];
    }
    m_changed.notify_one();
    m_hub.turn_away(view::rejected_payment(std::move(payment), protocol, node, why, hlc));
}

void Rejections::run() {
    std::unique_lock lock(m_mutex);
    while (!m_stopping) {
        const auto called = [this] { return m_stopping || !m_counts.empty(); };
        // After it is over the keys are of no use.
        while (!m_keys.empty() && !m_changed.wait_for(lock, RecentKeys::known_for, called))
            m_keys.forget_old(std::chrono::steady_clock::now());
        m_changed.wait(lock, called);
        const auto pause =
            std::clamp<std::chrono::steady_clock::duration>((m_latest - m_since) / reports_in_all, report_every, report_interval_max);
        m_changed.wait_for(lock, pause, [this] { return m_stopping; });
        tell();
    }
}

// With the time of the last one: by now the node may be back.
void Rejections::tell() {
    std::vector<events::Event> reported;
    for (const auto& [where, payments] : m_counts) {
        reported.push_back(view::rejected_at(where.first, payments, where.second, m_latest_hlc));
        reported.back().seq = ++m_reported;
    }
    m_counts.clear();
    m_source.push(std::move(reported));
}

}  // namespace indoubt::cluster
