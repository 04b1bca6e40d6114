// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/tables/node_table.h"

#include <algorithm>
#include <utility>

#include "view/fold/xa.h"

namespace indoubt::view {

std::size_t NodeTable::index_of(NodeId id) {
    for (std::size_t i = 0; i < m_rows.size(); ++i)
        if (m_rows[i].node == id) return i;
    // The coordinator first, then by id.
    NodeRow row;
    row.node = id;
    if (m_shape) row.coordinator = m_shape->manages(id) && !m_shape->participates(id);
    const auto place =
        std::ranges::find_if(m_rows, [&](const NodeRow& other) { return !other.coordinator && (row.coordinator || id < other.node); });
    const auto index = static_cast<std::size_t>(place - m_rows.begin());
    m_rows.insert(place, row);
    m_observations.insert(m_observations.begin() + static_cast<std::ptrdiff_t>(index), Observation{});
    return index;
}

const NodeRow* NodeTable::find(NodeId id) const {
    for (const NodeRow& row : m_rows)
        if (row.node == id) return &row;
    return nullptr;
}

bool NodeTable::is_up(NodeId id) const {
    const NodeRow* row = find(id);
    return !row || (row->state != NodeState::down && row->state != NodeState::suspended);
}

void NodeTable::introduce(const events::ClusterShape& cluster) {
    for (const auto& member : cluster.members) {
        NodeRow& row = edit(member.node);
        row.title = member.title;
        row.bic = member.bic;
        row.coordinator = cluster.manages(member.node) && !cluster.participates(member.node);
    }
    for (std::size_t i = 1; i < m_rows.size(); ++i)
        for (std::size_t j = i; j > 0 && m_rows[j].coordinator && !m_rows[j - 1].coordinator; --j) {
            std::swap(m_rows[j], m_rows[j - 1]);
            std::swap(m_observations[j], m_observations[j - 1]);
        }
}

NodeTable::Observation NodeTable::observation(NodeId id) const {
    const NodeRow* row = find(id);
    return row ? m_observations[static_cast<std::size_t>(row - m_rows.data())] : Observation{};
}

void NodeTable::heard_from(NodeId id, const Transaction& tx) {
    std::int64_t& answered = observe(id).answered_hlc;
    answered = std::max(answered, tx.begun_hlc);
}

void NodeTable::set_shape(std::shared_ptr<const events::ClusterShape> shape) {
    // Banks are never removed. While one is being added, the hosts that have not restarted yet still log the earlier shape.
    if (m_shape && shape->members.size() < m_shape->members.size() && !has_databases(*shape) && !has_databases(*m_shape)) return;
    m_shape = std::move(shape);
    introduce(*m_shape);
}

// Only the newest term has a leader. A deposed leader may not have noticed yet.
void NodeTable::elected(NodeId id, std::uint64_t term) {
    if (std::ranges::any_of(m_rows, [&](const NodeRow& row) { return row.leads_term > term; })) return;
    for (NodeRow& row : m_rows) row.leads_term = 0;
    edit(id).leads_term = term;
}

}  // namespace indoubt::view
