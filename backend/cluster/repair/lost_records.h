// SPDX-License-Identifier: GPL-3.0-or-later
// Detects that a node's log lacks records, and records the loss when its next incarnation starts.
//
// The lock file beside a log stores how far the log went. If it shows that records are gone, the node stays down until an operator accepts
// the loss. If the lock file is gone too, all of the node's files were removed or replaced, which is how a node is reset. The node then
// starts, but still records a loss if the other logs show that it is not new.
//
// Call this after a node is opened and before it starts.
#pragma once
#include <set>
#include <vector>

#include "base/text.h"
#include "cluster/config/options.h"
#include "cluster/node/members.h"
#include "cluster/repair/witnesses.h"

namespace indoubt::cluster {

class LostRecords {
  public:
    LostRecords(const Members& members, operators::Hub& hub, const HostClock& clock, ProgramLog log)
        : m_members(members), m_hub(hub), m_clock(clock), m_log(std::move(log)) {}

    void hear(Node& opened);  // call first, for every node
    const Witnesses& witnesses() const { return m_witnesses; }
    // Reports in the program's log which files are copies, and whether they are consistent.
    void tell_copies(const std::vector<Node*>& opened) const;
    // Passes any loss to the node's next incarnation. `accepted` is the operator action that accepted the loss, or null.
    void tell(Node& node, const events::OperatorNote* accepted);

  private:
    // Describes what an opened node's log lacks. Empty if no loss is detectable.
    Text what_is_missing(Node& node) const;
    base::Xid newest_of(base::NodeId manager, const Node& for_whom);

    const Members& m_members;
    operators::Hub& m_hub;
    const HostClock& m_clock;
    const ProgramLog m_log;
    Witnesses m_witnesses;                   // as of the cluster's start
    std::int64_t m_last_hlc = 0;             // of their records, because the clock may have been set back
    std::set<base::NodeId> m_earlier_nodes;  // those of its previous start
};

}  // namespace indoubt::cluster
