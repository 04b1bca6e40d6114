// SPDX-License-Identifier: GPL-3.0-or-later
// What the nodes' logs tell of their earlier lives. The view is a fold over events, and those of former runs of this program are only in
// the logs: they are replayed before the nodes' first events of today.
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

    void tell_history();                    // of all that have begun; before the hub starts
    void tell_refused(const Member& node);  // it did not start, and why
    void tell_books(const Member& late);    // and what people said; it has begun now, and did not with the others; before it runs

  private:
    const Roster& m_members;
    operators::Hub& m_hub;
    const HostClock& m_clock;
    const std::size_t m_events_max;
    operators::HubSource* m_past = nullptr;
    std::uint64_t m_refusals = 0;            // nodes that did not start, each time
    std::set<base::NodeId> m_not_delivered;  // did not start with the others: nobody has heard of their accounts
};

}  // namespace indoubt::cluster
