// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/event_queue.h"

#include <fmt/format.h>

#include <iterator>
#include <utility>

#include "cli/common/context.h"

namespace indoubt::cli {

void tell_unreadable(Context& context, const std::vector<events::Event>& events) {
    for (const auto& event : events) {
        if (event.topic() != events::NoteTopic::unreadable) continue;
        context.fail_expectation();
        context.message(fmt::format("node {}, event {}: {}", event.node.name(), event.seq, event.note()->text));
    }
}

void EventQueue::events(std::vector<events::Event>&& batch) {
    const std::lock_guard lock(m_mutex);
    // A reader slower than the cluster loses what came last, and is told.
    if (m_events.size() + batch.size() > kMost)
        m_lost += batch.size();
    else
        std::move(batch.begin(), batch.end(), std::back_inserter(m_events));
    m_came.notify_one();
}

void EventQueue::connection(const Text& text) {
    const std::lock_guard lock(m_mutex);
    m_trouble = text;
    m_came.notify_one();
}

std::vector<events::Event> EventQueue::take(std::chrono::milliseconds most, std::string& trouble, std::uint64_t& lost) {
    std::unique_lock lock(m_mutex);
    m_came.wait_for(lock, most, [this] { return !m_events.empty(); });
    trouble = m_trouble;
    lost = std::exchange(m_lost, 0);
    return std::exchange(m_events, {});
}

}  // namespace indoubt::cli
