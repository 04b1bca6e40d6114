// SPDX-License-Identifier: GPL-3.0-or-later
// Replays the history of earlier incarnations from the nodes' logs. The view is a fold over events, and those of earlier runs exist only in
// the logs, so they are replayed before the nodes' first live events.
#pragma once
#include <set>

#include "cluster/node/members.h"
#include "service/hub/hub.h"

namespace indoubt::cluster {

class HistoryReplay {
  public:
    // If the logs hold more than `events_max` records together, only their last part and the open payments are replayed.
    HistoryReplay(const Roster& members, operators::Hub& hub, const HostClock& clock, std::size_t events_max)
        : m_members(members), m_hub(hub), m_clock(clock), m_events_max(events_max) {}

    void tell_history();                    // for all started nodes; call it before the hub starts
    void tell_refused(const Member& node);  // reports that the node did not start, and why
    // Replays the accounts and operator actions of a node that starts later than the others. Call it before the node runs.
    void tell_books(const Member& late);

  private:
    const Roster& m_members;
    operators::Hub& m_hub;
    const HostClock& m_clock;
    const std::size_t m_events_max;
    operators::HubSource* m_past = nullptr;
    std::uint64_t m_refusals = 0;            // the number of failed node starts
    std::set<base::NodeId> m_not_delivered;  // nodes that did not start with the others, so the view lacks their accounts
};

}  // namespace indoubt::cluster
