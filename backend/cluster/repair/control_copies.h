// SPDX-License-Identifier: GPL-3.0-or-later
// The second copy of a bank's accounts and their controls. No payment shows that a freeze was lost, so every change is also written to
// another node's log, together with the place of its record. A coordinator's schedule is not copied, but the place of its last change is.
//
// The copies of a bank begin with a complete one. That is repeated after any node has lost records, because its log may have held some.
#pragma once
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

#include "cluster/node/members.h"

namespace indoubt::cluster {

// Thread-safe.
class ControlCopier {
  public:
    ControlCopier(const Roster& members, operators::Hub& hub, const HostClock& clock) : m_members(members), m_hub(hub), m_clock(clock) {}

    // Copies what the node has changed since the last copy. Without `wait`, it does not
    // wait for changes that are still on their way to the node's disk.
    base::Result<> copy(base::NodeId node, bool wait);

  private:
    base::Result<std::vector<events::AccountLine>> all_accounts(base::NodeId bank);
    base::Result<> write(const Member& source, const std::vector<events::RecordPtr>& records);

    const Roster& m_members;
    operators::Hub& m_hub;
    const HostClock& m_clock;
    std::mutex m_mutex;
    std::map<base::NodeId, PublishedSafeguards::State> m_last_copied;  // when each node was last seen without uncopied changes
    base::NodeId m_slow;                                               // It has not confirmed its last copy in time.
};

// Records that hold these copies, for another node's log or to restore them at the bank. `account` is each account's whole name.
std::vector<std::shared_ptr<events::Record>> copy_records(base::NodeId bank, const std::vector<events::AccountLine>& accounts);

struct CopiedControls {
    std::vector<events::AccountLine> accounts;  // the newest copy of each account that has changed since the bank's log was complete
    Text unproved;                              // why there may have been more changes; empty if there were none
};
// Reads the other nodes' logs, also those of nodes that are down. Returns nothing if it must be called again later.
std::optional<CopiedControls> read_copies(const Roster& members, const Member& bank, const events::Safeguard& loss,
                                          const std::function<bool()>& stopping);

}  // namespace indoubt::cluster
