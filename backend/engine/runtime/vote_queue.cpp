// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/vote_queue.h"

#include <algorithm>
#include <span>
#include <utility>

namespace indoubt::runtime {

bool VoteQueue::has_room(const Route& nodes, std::int64_t queued_ns, Time time) {
    constexpr std::size_t spare_votes = 4;
    const std::int64_t timeout_ns = time.lock_timeout_ms * 1'000'000, horizon_ns = timeout_ns / 5;
    return std::ranges::all_of(nodes, [&](base::NodeId id) {
        Node& node = m_nodes[id];
        while (!node.recent_votes_ns.empty() && node.recent_votes_ns.front() < time.now_ns - horizon_ns) node.recent_votes_ns.pop_front();
        const bool first = id == nodes.front(), stalled = time.now_ns - std::max(queued_ns, node.progress_ns) >= timeout_ns;
        if (stalled || (first ? node.asked_first : node.asked_later) < spare_votes) return true;
        if (first && !node.expected_ns.empty() && time.now_ns - *node.expected_ns.begin() > horizon_ns / 2) return false;
        return node.asked_first + node.asked_later < spare_votes + node.recent_votes_ns.size();
    });
}

void VoteQueue::admit(Entry& entry, Time time) {
    entry.asks = 0;
    entry.admitted_ns = time.now_ns;
    ++m_nodes[entry.nodes.front()].asked_first;
    for (const base::NodeId later : std::span(entry.nodes).subspan(1)) m_nodes[later].expected_ns.insert(time.now_ns);
}

void VoteQueue::advance(Entry& entry) {
    std::size_t& position = entry.asks.value();
    Node& node = m_nodes[entry.nodes[position]];
    --(position == 0 ? node.asked_first : node.asked_later);
    if (position > 0) node.expected_ns.erase(node.expected_ns.find(entry.admitted_ns));
    if (++position < entry.nodes.size()) ++m_nodes[entry.nodes[position]].asked_later;
}

bool VoteQueue::enter(const base::Xid& xid, std::vector<base::NodeId> nodes, Time time) {
    Entry& entry = m_payments[xid] = {std::move(nodes)};
    if (!m_queued.contains(entry.nodes) && has_room(entry.nodes, time.now_ns, time)) return admit(entry, time), true;
    m_queued[entry.nodes][xid] = time.now_ns;
    return false;
}

void VoteQueue::voted(const events::Message& vote, Time time) {
    const auto found = m_payments.find(vote.xid);
    if (found == m_payments.end()) return;
    Entry& entry = found->second;
    const std::size_t position = entry.asks.value_or(entry.nodes.size());
    if (position >= entry.nodes.size() || entry.nodes[position] != vote.from) return;
    advance(entry);
    if (vote.refusal == events::Refusal::lock_timeout) return;
    Node& node = m_nodes[vote.from];
    node.recent_votes_ns.push_back(node.progress_ns = time.now_ns);
}

void VoteQueue::leave(const base::Xid& xid) {
    auto gone = m_payments.extract(xid);
    if (!gone) return;
    Entry& entry = gone.mapped();
    while (entry.asks && *entry.asks < entry.nodes.size()) advance(entry);
    if (entry.asks) return;
    const auto line = m_queued.find(entry.nodes);
    line->second.erase(xid);
    if (line->second.empty()) m_queued.erase(line);
}

std::optional<base::Xid> VoteQueue::admit_next(Time time) {
    auto oldest = m_queued.end();
    for (auto line = m_queued.begin(); line != m_queued.end(); ++line) {
        const auto& [xid, since_ns] = *line->second.begin();
        if ((oldest == m_queued.end() || xid < oldest->second.begin()->first) && has_room(line->first, since_ns, time)) oldest = line;
    }
    if (oldest == m_queued.end()) return std::nullopt;
    const base::Xid xid = oldest->second.extract(oldest->second.begin()).key();
    if (oldest->second.empty()) m_queued.erase(oldest);
    admit(m_payments.at(xid), time);
    return xid;
}

bool VoteQueue::is_queued(const base::Xid& xid) const {
    const auto found = m_payments.find(xid);
    return found != m_payments.end() && !found->second.asks;
}

}  // namespace indoubt::runtime
