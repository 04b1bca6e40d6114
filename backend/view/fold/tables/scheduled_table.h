// SPDX-License-Identifier: GPL-3.0-or-later
// The scheduled payments according to their records, and the results of those that no longer wait. Internal to the fold. Copies are cheap.
#pragma once
#include <algorithm>
#include <map>
#include <string>

#include "view/fold/rows.h"
#include "view/fold/tables/cow.h"

namespace indoubt::view {

class ScheduledTable {
  public:
    // Every replica writes the same record; a repeated one changes nothing. Both functions return whether anything changed.
    bool take(NodeId node, const events::RecordPtr& record, std::int64_t hlc);
    // The node has lost records, and with them perhaps the outcome of payments that only it kept.
    bool lose(NodeId node, const events::Record& lost, std::int64_t hlc);
    // Payments that were scheduled from this time on may be missing.
    void mark_incomplete(std::int64_t since_ns) {
        m_lost_ns = std::max<std::int64_t>(m_lost_ns == 0 ? since_ns : std::min(m_lost_ns, since_ns), 1);
    }

    std::vector<ScheduledRow> rows() const;
    std::optional<ScheduledRow> find(std::string_view key) const;
    std::size_t waiting() const { return m_waiting; }
    std::size_t held() const { return m_held; }
    std::uint64_t version() const { return m_version; }
    std::int64_t lost_ns() const { return m_lost_ns; }

  private:
    using Shard = std::map<std::string, ScheduledRow, std::less<>>;
    static constexpr std::size_t shards = 256;
    Shard& edit(std::string_view key);
    std::vector<std::shared_ptr<Shard>> m_shards = std::vector<std::shared_ptr<Shard>>(shards);
    std::size_t m_waiting = 0, m_held = 0;
    std::uint64_t m_version = 0;
    std::uint64_t m_dropped_index = 0;  // the highest Raft index at which a queued request was paid and its row removed
    std::int64_t m_lost_ns = 0;
};

}  // namespace indoubt::view
