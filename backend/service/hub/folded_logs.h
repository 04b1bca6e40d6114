// SPDX-License-Identifier: GPL-3.0-or-later
// A fold over records that were read from the nodes' logs. All of them are on disk, so sync events are inserted periodically; otherwise the
// fold would wait for them indefinitely. Not thread-safe.
#pragma once
#include <optional>
#include <unordered_map>
#include <vector>

#include "service/hub/folded.h"

namespace indoubt::operators {

// The incarnations whose start was observed live. For the others only log records exist, so uptime and faults are unknown.
class DeliveredIncarnations {
  public:
    // Call this in the global order. Returns the gap event to fold after this event, if there is a gap.
    std::optional<events::Event> gap_behind(const events::Event& event);

  private:
    std::unordered_map<base::NodeId, base::Incarnation, base::IdHash> m_last;
};

// The event which says that the log is on disk up to this record.
events::Event sync_after(const events::Event& record);

class FoldedLogs {
  public:
    using Lsns = std::unordered_map<base::NodeId, std::uint64_t, base::IdHash>;

    FoldedLogs() = default;
    explicit FoldedLogs(std::vector<events::Event>&& state);  // from the restate() of another instance
    void fold(events::Event&& event);                         // a record or a node event
    // Events that bring an empty view to this state. `until` is the LSN up to which each log is known to be on disk.
    std::vector<events::Event> restate(const Lsns& until = {});
    void restate(const TakeEvent& take, const Lsns& until = {});  // streams the events
    const DeliveredIncarnations& lives() const { return m_lives; }
    const view::View& view() const { return m_folded.view(); }
    std::int64_t flow_since() const { return m_flow_since; }

  private:
    void take(events::Event&& event);
    Folded m_folded;
    DeliveredIncarnations m_lives;
    std::unordered_map<base::NodeId, events::Event, base::IdHash> m_synced;  // the sync event of each node's log
    std::int64_t m_flow_since = 0;                                           // the second of the first record
};

}  // namespace indoubt::operators
