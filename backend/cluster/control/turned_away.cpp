// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/control/turned_away.h"

#include <pthread.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "view/fold/turned_away.h"

namespace indoubt::cluster {
namespace {
using namespace std::chrono_literals;
constexpr auto told_every = 1s, told_every_most = 10s;
constexpr int told_in_all = 60;  // about so many events in the time that it has lasted, if not more often than that
}  // namespace

TurnedAway::TurnedAway(operators::Hub& hub, const HostClock& clock) : m_hub(hub), m_source(hub.add_source()), m_clock(clock) {
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), "turned-away");
        run();
    });
}

void TurnedAway::stop() {
    {
        const std::lock_guard lock(m_mutex);
        m_stopping = true;
    }
    m_changed.notify_all();
    if (m_thread.joinable()) m_thread.join();
}

void TurnedAway::add(base::NodeId node, const std::string& why, events::PaymentPtr payment, const events::ProtocolChoice& protocol) {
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
    m_hub.turn_away(view::turned_away_payment(std::move(payment), protocol, node, why, hlc));
}

void TurnedAway::run() {
    std::unique_lock lock(m_mutex);
    while (!m_stopping) {
        const auto called = [this] { return m_stopping || !m_counts.empty(); };
        // After it is over the keys are of no use.
        while (!m_keys.empty() && !m_changed.wait_for(lock, RecentKeys::known_for, called))
            m_keys.forget_old(std::chrono::steady_clock::now());
        m_changed.wait(lock, called);
        const auto pause = std::clamp<std::chrono::steady_clock::duration>((m_latest - m_since) / told_in_all, told_every, told_every_most);
        m_changed.wait_for(lock, pause, [this] { return m_stopping; });
        tell();
    }
}

// With the time of the last one: by now the node may be back.
void TurnedAway::tell() {
    std::vector<events::Event> told;
    for (const auto& [where, payments] : m_counts) {
        told.push_back(view::turned_away_at(where.first, payments, where.second, m_latest_hlc));
        told.back().seq = ++m_told;
    }
    m_counts.clear();
    m_source.push(std::move(told));
}

}  // namespace indoubt::cluster
