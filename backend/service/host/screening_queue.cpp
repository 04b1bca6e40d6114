// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/screening_queue.h"

#include <utility>

namespace indoubt::operators {

void ScreeningQueue::add(events::PaymentPtr payment, Resume resume) {
    const std::lock_guard lock(m_mutex);
    m_waiting.push_back({{++m_last_number, std::move(payment)}, std::move(resume)});
    if (m_listener) m_listener();
}

std::vector<ScreeningRequest> ScreeningQueue::waiting_after(std::uint64_t number) const {
    const std::lock_guard lock(m_mutex);
    std::vector<ScreeningRequest> requests;
    for (const Waiting& one : m_waiting)
        if (one.request.number > number) requests.push_back(one.request);
    return requests;
}

void ScreeningQueue::answer(const ScreeningAnswer& given) {
    const std::lock_guard lock(m_mutex);
    if (m_waiting.empty() || m_waiting.front().request.number != given.number) return;
    m_waiting.front().resume(given.result);
    m_waiting.pop_front();
    m_postponed = m_postponed || given.result.lists == runtime::BlockLists::unavailable;
}

bool ScreeningQueue::take_postponed() {
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_postponed, false);
}

void ScreeningQueue::set_listener(std::function<void()> added) {
    const std::lock_guard lock(m_mutex);
    m_listener = std::move(added);
}

bool ScreeningQueue::has_listener() const {
    const std::lock_guard lock(m_mutex);
    return m_listener != nullptr;
}

}  // namespace indoubt::operators
