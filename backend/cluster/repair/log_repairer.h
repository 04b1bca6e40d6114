// SPDX-License-Identifier: GPL-3.0-or-later
// Recovers a node's lost records from the other nodes' logs: a participant's controls and payments, and a coordinator's idempotency keys.
// It reads page by page on one thread while the cluster runs. Until it has finished, the node accepts no new payments, because its ledger
// is incomplete.
#pragma once
#include <map>
#include <set>

#include "base/periodic_task.h"
#include "cluster/config/options.h"
#include "cluster/node/members.h"

namespace indoubt::cluster {

class LogRepairer {
  public:
    LogRepairer(const Roster& members, ProgramLog log);
    void stop() { m_task.stop(); }
    void wake() { m_task.wake(); }

  private:
    // The progress of the repair for one incarnation of a node.
    struct RepairState {
        base::Incarnation incarnation = 0;
        std::set<base::NodeId> unread, read;
        std::map<base::NodeId, std::uint64_t> unbooked;  // the count when each witness was last read
        std::uint64_t written = 0;
        std::set<base::Xid> unproved;
        std::set<base::NodeId> searched;  // for forced outcomes that were kept
        bool has_controls = false;
    };
    void run();
    bool restore_controls(const Member& node, Endpoint& life);  // False if that is not finished.
    void repair(Member& node, Endpoint& life, RepairState& state);
    // Writes all that the witness's log proves. Returns false if either node went down meanwhile.
    bool ask(Member& witness, Member& node, Endpoint& life, RepairState& state);
    // Restores the forced outcomes that any reachable log shows as kept. Returns false if that is not finished.
    bool restore_kept(const Member& node, Endpoint& life, RepairState& state);
    std::vector<events::Event> records_elsewhere(const Member& node, const base::Xid& xid) const;
    // If the witness has lost records too, the remaining nodes must be asked as well.
    std::vector<base::NodeId> others_to_ask(const Endpoint& witness, const Member& node, const Endpoint& life,
                                            const RepairState& state) const;
    // Returns how many records were new to `life`, or nothing if the read failed or the node went down.
    std::optional<std::uint64_t> read_through(Endpoint& witness, std::uint64_t first_lsn, Endpoint& life, base::NodeId lost,
                                              std::set<base::Xid>& unproved);
    std::optional<std::uint64_t> write_records(Endpoint& life, std::vector<events::RecordPtr>& records);
    // Records payments that no log proves as heuristic damage, inferred from all logs, for an operator to resolve. Returns their number.
    std::uint64_t suppose(const Member& node, Endpoint& life, RepairState& state);

    const Roster& m_members;
    const ProgramLog m_log;
    std::map<const Member*, RepairState> m_states;  // used by m_task only
    base::PeriodicTask m_task;
};

}  // namespace indoubt::cluster
