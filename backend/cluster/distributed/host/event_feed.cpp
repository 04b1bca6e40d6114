// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/event_feed.h"

#include <algorithm>

#include "service/hub/folded.h"
#include "wire/codec.h"

namespace indoubt::cluster {

operators::HubSource& EventFeed::add_source(base::NodeId node) {
    auto& source = m_nodes[node].source;
    source = std::make_unique<operators::HubSource>(m_host_ns, [this](std::vector<events::Event>&& events) { push(std::move(events)); });
    return *source;
}

void EventFeed::opened(base::NodeId node, std::uint64_t last_lsn) {
    const std::lock_guard lock(m_mutex);
    m_nodes.at(node).synced_lsn = last_lsn;
}

void EventFeed::NodeState::take(events::Event&& event) {
    using events::EventKind;
    if (event.kind == EventKind::append) {
        unsynced.push_back(std::move(event));
    } else if (event.kind == EventKind::sync) {
        synced_lsn = event.lsn;
        while (!unsynced.empty() && unsynced.front().lsn <= synced_lsn) unsynced.pop_front();
    } else if (event.kind == EventKind::restart) {
        synced_lsn = event.lsn;
        started = true;
        unsynced.clear();
        changes.clear();
        changes[{event.kind, event.topic()}] = event;
    } else if (operators::only_delivered_once(event) || (event.xid.empty() && event.topic() != events::NoteTopic::none)) {
        changes[{event.kind, event.topic()}] = event;
    }
}

void EventFeed::push(std::vector<events::Event>&& events) {
    Entry entry;
    for (const auto& event : events) wire::add_event_to_batch(entry.events, event);
    const std::lock_guard lock(m_mutex);
    NodeState& node = m_nodes.at(events.front().node);
    for (auto& event : events) node.take(std::move(event));
    append(std::move(entry));
}

void EventFeed::trace(const base::Xid& xid) {
    const std::lock_guard lock(m_mutex);
    append({{}, xid});
}

void EventFeed::share(Rejection rejection) {
    const std::size_t bytes = sizeof rejection + sizeof *rejection.payment + wire::encode_payment(*rejection.payment).size();
    auto shared = std::make_shared<const Rejection>(std::move(rejection));
    const std::lock_guard lock(m_mutex);
    append({{}, {}, std::move(shared), bytes});
}

void EventFeed::append(Entry entry) {
    const auto size_of = [](const Entry& one) { return sizeof one + one.events.capacity() + one.rejection_bytes; };
    for (; m_bytes > m_bytes_max; ++m_first) {
        m_bytes -= size_of(m_entries.front());
        m_entries.pop_front();
    }
    m_bytes += size_of(m_entries.emplace_back(std::move(entry)));
}

bool EventFeed::can_resume(std::uint64_t epoch, std::uint64_t cursor) const {
    const std::lock_guard lock(m_mutex);
    return epoch == m_epoch && cursor >= m_first;
}

std::vector<NodePosition> EventFeed::positions(std::uint64_t& cursor) const {
    const std::lock_guard lock(m_mutex);
    cursor = m_first + m_entries.size();
    std::vector<NodePosition> positions;
    for (const auto& [id, node] : m_nodes) {
        NodePosition position{
            .node = id, .synced_lsn = node.synced_lsn, .started = node.started, .events = {node.unsynced.begin(), node.unsynced.end()}};
        for (const auto& [kind, event] : node.changes) position.events.push_back(event);
        std::ranges::sort(position.events, {}, events::position);
        positions.push_back(std::move(position));
    }
    return positions;
}

std::vector<Rejection> EventFeed::rejections(std::int64_t after_hlc, std::uint64_t before_cursor) const {
    const std::lock_guard lock(m_mutex);
    std::vector<Rejection> found;
    for (std::uint64_t cursor = m_first; cursor < before_cursor; ++cursor)
        if (const auto& rejection = m_entries[cursor - m_first].rejection; rejection && rejection->hlc > after_hlc)
            found.push_back(*rejection);
    return found;
}

bool EventFeed::read(std::uint64_t cursor, HostMessage& message) {
    constexpr std::size_t message_bytes = 1U << 20;
    const std::lock_guard lock(m_mutex);
    if (cursor < m_first) return false;
    message.watermark = message.hlc = m_host_ns();
    for (const auto& [id, node] : m_nodes) message.watermark = std::min(message.watermark, node.source->edge(message.hlc));
    const std::uint64_t end = m_first + m_entries.size();
    for (std::size_t bytes = 0; cursor < end && bytes < message_bytes; ++cursor) {
        const Entry& entry = m_entries[cursor - m_first];
        message.events += entry.events;
        if (!entry.traced.empty()) message.traced.push_back(entry.traced);
        if (entry.rejection) message.rejections.push_back(*entry.rejection);
        bytes += entry.events.size() + entry.rejection_bytes;
    }
    if (cursor < end) message.watermark = 0;
    message.epoch = m_epoch;
    message.cursor = cursor;
    return true;
}

}  // namespace indoubt::cluster
