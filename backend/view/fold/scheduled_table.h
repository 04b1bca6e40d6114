// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that wait for their day, as their records tell, and how the waiting of the others ended. Inside of the fold. Copies are cheap.
#pragma once
#include <map>
#include <string>

#include "view/fold/cow.h"
#include "view/fold/view.h"

namespace indoubt::view {

class ScheduledTable {
  public:
    // Of several replicas each writes the same down; what is known changes nothing. False: nothing changed.
    bool take(NodeId node, const events::RecordPtr& record, std::int64_t hlc);
    // Records of that node are gone, and with them perhaps what became of those that it alone kept.
    bool lose(NodeId node, const events::Record& lost, std::int64_t hlc);

    std::vector<ScheduledRow> rows() const;
    std::optional<ScheduledRow> find(std::string_view key) const;
    std::size_t waiting() const { return m_waiting; }

  private:
    using Shard = std::map<std::string, ScheduledRow, std::less<>>;
    static constexpr std::size_t shards = 256;
    Shard& edit(std::string_view key);
    std::vector<std::shared_ptr<Shard>> m_shards = std::vector<std::shared_ptr<Shard>>(shards);
    std::size_t m_waiting = 0;
};

}  // namespace indoubt::view
