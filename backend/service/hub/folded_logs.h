// SPDX-License-Identifier: GPL-3.0-or-later
// A fold over records that were read from the nodes' logs: all of them are on disk, which the fold hears now and then, or it would wait for
// it with each. Not thread-safe.
#pragma once
#include <optional>
#include <unordered_map>
#include <vector>

#include "service/hub/folded.h"

namespace indoubt::operators {

// The incarnations whose start was observed live. For the others only log records exist, so uptime and faults are unknown.
class DeliveredIncarnations {
  public:
    // In the one order. What has to be folded behind this event; nothing: all is known.
    std::optional<events::Event> gap_behind(const events::Event& event);

  private:
    std::unordered_map<base::NodeId, base::Incarnation, base::IdHash> m_last;
};

class FoldedLogs {
  public:
    using Lsns = std::unordered_map<base::NodeId, std::uint64_t, base::IdHash>;

    FoldedLogs() = default;
    explicit FoldedLogs(std::vector<events::Event>&& state);  // as another one restated it
    void fold(events::Event&& event);                         // a record, or what happened to a node
    // Events that bring an empty view to this state. `until`: so far each log is known to be on disk.
    std::vector<events::Event> restate(const Lsns& until = {});
    void restate(const Folded::Take& take, const Lsns& until = {});  // one after another
    const DeliveredIncarnations& lives() const { return m_lives; }
    std::size_t accounts() const { return m_folded.over().account_count(); }

  private:
    void take(events::Event&& event);
    Folded m_folded;
    DeliveredIncarnations m_lives;
    std::unordered_map<base::NodeId, events::Event, base::IdHash> m_synced;  // of each node, what is to be said of its log
    std::int64_t m_flow_since = 0;                                           // the second of the first record
    std::uint64_t m_begun = 0;                                               // payments, since then
};

}  // namespace indoubt::operators
