// SPDX-License-Identifier: GPL-3.0-or-later
// What the view knows about each node's log: the records that are not synced yet, the replicated log, and lost records.
#pragma once
#include <deque>
#include <memory>
#include <vector>

#include "events/losses.h"
#include "view/fold/rows.h"
#include "view/fold/tables/replica_log.h"

namespace indoubt::view {

// A forced record has no effect until it is synced. A lazy one takes effect at once, and is undone if the node restarts without it.
struct UnsyncedRecord {
    std::uint64_t lsn;
    std::int64_t hlc;
    bool forced;
    events::RecordPtr record;
};

class NodeLogs {
  public:
    void add_unsynced(NodeId node, UnsyncedRecord record);
    std::vector<UnsyncedRecord> take_unsynced(NodeId node, std::uint64_t until_lsn);  // In LSN order.
    const std::deque<UnsyncedRecord>& unsynced(NodeId node) const { return find(node).unsynced; }

    void replicate(NodeId node, const events::Record& record);  // Raft entries or a Raft snapshot.
    const ReplicaLog* replica(NodeId node) const { return find(node).replica.get(); }
    bool has_replicas() const;

    void add_loss(NodeId node, const events::Record& lost, std::int64_t hlc);
    bool has_losses(NodeId node) const { return find(node).losses != nullptr; }
    bool is_repairing(NodeId node) const { return has_losses(node) && find(node).losses->open(); }
    bool may_have_lost(NodeId node, const Xid& xid) const;
    const std::vector<std::int64_t>& loss_times(NodeId node) const { return find(node).loss_hlcs; }  // When it found records missing.

  private:
    struct Log {
        NodeId node;
        std::deque<UnsyncedRecord> unsynced;
        std::shared_ptr<ReplicaLog> replica;     // Copy-on-write; null if the node keeps none.
        std::shared_ptr<events::Losses> losses;  // Copy-on-write; null if the log is complete.
        std::vector<std::int64_t> loss_hlcs;
    };
    const Log& find(NodeId node) const;
    Log& edit(NodeId node);

    std::vector<Log> m_logs;
};

}  // namespace indoubt::view
