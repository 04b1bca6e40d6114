// SPDX-License-Identifier: GPL-3.0-or-later
// Detects that a node's log lacks records, and records the loss when its next incarnation starts.
//
// The lock file beside a log stores how far the log went. If it shows that records are gone, the node stays down until an operator accepts
// the loss. If the lock file is gone too, all of the node's files were removed or replaced, which is how a node is reset. The node then
// starts, but still records a loss if the other logs show that it is not new.
//
// Call this after a node is opened and before it starts.
#pragma once
#include <map>
#include <set>
#include <vector>

#include "base/text.h"
#include "cluster/config/options.h"
#include "cluster/node/members.h"
#include "cluster/repair/log_reading.h"
#include "cluster/repair/position_keeper.h"
#include "cluster/repair/witnesses.h"

namespace indoubt::cluster {

// What the logs of a directory prove about each other. `indoubtctl doctor` asks it too.
class LossEvidence {
  public:
    void hear(const FoundLog& log);  // call first, for every log
    // hear() reads only snapshots and tails. If `log` was copied here and ends before another log's snapshot, this reads the records in
    // between. Call it before what_is_missing().
    void hear_since_end_of(const FoundLog& log, const ReadableLogs& others);
    const Witnesses& witnesses() const { return m_witnesses; }
    std::int64_t last_hlc() const { return m_last_hlc; }
    // Describes what the log lacks, and is empty if no loss is detectable. `written_lsn` is its last record in this process, or 0.
    Text what_is_missing(const FoundLog& found, std::uint64_t written_lsn, bool another_has_lock_file) const;

  private:
    Witnesses m_witnesses;
    std::int64_t m_last_hlc = 0;                            // of their records, because the clock may have been set back
    std::set<base::NodeId> m_earlier_nodes;                 // those of the previous start
    std::map<base::NodeId, std::uint64_t> m_unheard_until;  // the last LSN before the records that were heard
    bool m_all_restored = true;                             // Every log comes from a backup, and no node has started on it.
};

class LostRecords {
  public:
    LostRecords(const Members& members, const PositionKeeper& positions, operators::Hub& hub, const HostClock& clock, ProgramLog log)
        : m_members(members), m_positions(positions), m_hub(hub), m_clock(clock), m_log(std::move(log)) {}

    void hear(Node& opened) { m_evidence.hear(opened.opening().found()); }  // call first, for every node
    void hear_since_end_of(Node& opened);                                   // as in LossEvidence
    // The whole directory has gone back in time. Its later files may return, so the nodes must not continue with their incarnations.
    void treat_as_copy() { m_is_copy = true; }
    const Witnesses& witnesses() const { return m_evidence.witnesses(); }
    Text what_is_missing(const FoundLog& found) const;  // as in LossEvidence, for a node of this cluster
    // Reports in the program's log which files are copies, and whether they are consistent.
    void tell_copies(const std::vector<Node*>& opened) const;
    // Passes any loss to the node's next incarnation. `accepted` is the operator action that accepted the loss, or null.
    // `unattended`: the daemon's option stands for that action.
    void tell(Node& node, const events::OperatorNote* accepted, bool unattended = false);

  private:
    base::Xid newest_of(base::NodeId manager, const Node& for_whom);

    const Members& m_members;
    const PositionKeeper& m_positions;
    operators::Hub& m_hub;
    const HostClock& m_clock;
    const ProgramLog m_log;
    LossEvidence m_evidence;  // as of the cluster's start
    bool m_is_copy = false;
};

}  // namespace indoubt::cluster
