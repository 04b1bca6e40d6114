// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/losses.h"

#include <algorithm>

namespace indoubt::events {

void Losses::add(const RecordPtr& lost) {
    for (const AccountLine& line : lost->accounts) {
        m_unopened.insert_or_assign(line.name(), line);
        if (!lost->node.empty()) m_copied.emplace(line.name(), lost->node);
    }
    if (!lost->accounts.empty()) return;
    m_records.push_back(lost);
    m_unsure = m_unsure || lost->outcome == Outcome::abort;
    for (const Enrolled& asked : lost->enrolled) {
        if (lost->outcome == Outcome::none)
            m_unread.insert(asked.node);
        else
            m_unread.erase(asked.node);
    }
    m_own.insert(m_own.end(), lost->spans.begin(), lost->spans.end());
    if (!lost->agreement) return;
    for (const LogEntry& entry : lost->agreement->entries) {
        Xid& newest = m_newest[entry.xid.coordinator];
        newest = std::max(newest, entry.xid);
    }
}

bool Losses::reopened(const std::string& account) {
    m_copied.erase(account);
    return m_unopened.erase(account) > 0;
}

bool Losses::asked(NodeId node) const {
    return std::any_of(m_records.begin(), m_records.end(), [&](const RecordPtr& record) {
        return std::any_of(record->enrolled.begin(), record->enrolled.end(), [&](const Enrolled& one) { return one.node == node; });
    });
}

bool Losses::cover(const Xid& xid, NodeId self) const {
    if (m_records.empty()) return false;
    if (xid.coordinator == self)
        return std::any_of(m_own.begin(), m_own.end(),
                           [&](const Span& lives) { return lives.first <= xid.incarnation && xid.incarnation <= lives.last; });
    const auto newest = m_newest.find(xid.coordinator);
    return newest != m_newest.end() &&
           std::pair(xid.incarnation, xid.counter) <= std::pair(newest->second.incarnation, newest->second.counter);
}

std::vector<RecordPtr> Losses::records() const {
    constexpr std::size_t chunk = 500;
    std::vector<RecordPtr> list = m_records;
    std::shared_ptr<Record> lines;
    for (const auto& [name, line] : m_unopened) {
        const NodeId node = is_copied(name) ? m_copied.at(name) : NodeId();
        if (!lines || lines->accounts.size() == chunk || lines->node != node) {
            lines = std::make_shared<Record>();
            lines->kind = RecordKind::lost;
            lines->node = node;
            list.push_back(lines);
        }
        lines->accounts.push_back(line);
    }
    return list;
}

std::uint64_t Losses::hash() const {
    base::Hasher hasher;
    for (const Span& lives : m_own) hasher.add(lives.first).add(lives.last);
    for (const auto& [manager, xid] : m_newest) hasher.add(base::hash_value(xid));
    for (const auto& [name, line] : m_unopened) hasher.add(name);
    for (const NodeId node : m_unread) hasher.add(node.packed());
    if (m_unsure) hasher.add(1);
    return hasher.value();
}

}  // namespace indoubt::events
