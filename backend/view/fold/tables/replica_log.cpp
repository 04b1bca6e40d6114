// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/tables/replica_log.h"

#include <algorithm>

namespace indoubt::view {

using events::RecordKind;

void ReplicaLog::take(const events::Record& record) {
    if (!record.agreement) return;
    const events::Agreement& says = *record.agreement;
    const bool snapshot = record.kind == RecordKind::raft_snapshot;
    const std::uint64_t first = snapshot ? says.index + 1 : says.index;
    if (snapshot || first < m_first || first > m_first + m_entries.size()) {  // replaced as a whole, or something was missed
        m_entries.clear();
        m_own.clear();
        m_first = first;
    }
    m_entries.resize(first - m_first);  // what stood there and behind it is gone
    std::erase_if(m_own, [&](const Own& own) { return own.last >= first; });
    const std::size_t covered = snapshot ? std::min<std::size_t>(says.committed, says.entries.size()) : 0;
    for (std::size_t i = covered; i < says.entries.size(); ++i) m_entries.push_back({says.entries[i].term, says.entries[i].end ? base::Xid{} : says.entries[i].xid});
    if (!snapshot && !m_entries.empty() && m_entries.back().term == says.ballot) m_own.push_back({says.ballot, m_first + m_entries.size() - 1});
    if (m_entries.size() <= entries_max) return;
    const std::size_t left = m_entries.size() - entries_max / 2;
    m_entries.erase(m_entries.begin(), m_entries.begin() + static_cast<std::ptrdiff_t>(left));
    m_first += left;
    std::erase_if(m_own, [&](const Own& own) { return own.last < m_first; });
}

std::vector<events::InstanceVote> ReplicaLog::accepted(const base::Xid& xid) const {
    std::vector<events::InstanceVote> votes;
    const auto at = std::find_if(m_entries.begin(), m_entries.end(), [&](const Entry& entry) { return entry.commits == xid; });
    if (at == m_entries.end()) return votes;
    const std::uint64_t index = m_first + static_cast<std::uint64_t>(at - m_entries.begin());
    for (const Own& own : m_own)
        if (own.last >= index && (votes.empty() || votes.back().ballot != own.term)) votes.push_back({{}, events::Vote::yes, own.term});
    return votes;
}

}  // namespace indoubt::view
