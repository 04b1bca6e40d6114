// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/call_batcher.h"

#include <algorithm>
#include <utility>

#include "base/turn.h"

namespace indoubt::operators {

void CallBatcher::add(transport::UnaryCallPtr call) {
    std::unique_lock lock(m_mutex);
    m_waiting.push_back(std::move(call));
    serve_if_due(std::move(lock), false);
}

void CallBatcher::call_ended(const transport::UnaryCall& call) {
    std::unique_lock lock(m_mutex);
    const auto running = std::ranges::find(m_running, &call, [](const auto& one) { return one.first; });
    if (running != m_running.end()) m_running.erase(running);
    serve_if_due(std::move(lock), false);
}

void CallBatcher::serve_if_due(std::unique_lock<std::mutex> lock, bool timed_out) {
    constexpr std::chrono::milliseconds wait_max{2}, counted_for{50};
    if (m_waiting.empty()) return;
    const auto now = std::chrono::steady_clock::now();
    while (!m_running.empty() && m_running.front().second < now - counted_for) m_running.pop_front();
    if (!timed_out && m_waiting.size() < m_running.size()) {
        if (m_alarm) return;
        m_alarm = std::make_unique<grpc::Alarm>();
        m_alarm->Set(std::chrono::system_clock::now() + wait_max, [weak = weak_from_this()](bool expired) {
            if (const auto self = expired ? weak.lock() : nullptr) self->serve_if_due(std::unique_lock(self->m_mutex), true);
        });
        return;
    }
    const auto cancelled = std::move(m_alarm);
    const auto batch = std::exchange(m_waiting, {});
    for (const transport::UnaryCallPtr& call : batch) m_running.emplace_back(call.get(), now);
    lock.unlock();
    const base::Turn turn;
    for (const transport::UnaryCallPtr& call : batch) m_serve(call);
}

}  // namespace indoubt::operators
