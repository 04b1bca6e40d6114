// SPDX-License-Identifier: GPL-3.0-or-later
// What one replica of a Raft-replicated decision log holds on disk: enough to say in which terms it has held a COMMIT. Evidence for the
// advisor (engine/commit/quorum.h), whether the node lives or not. A value. Bounded: older entries are committed long since, and the coordinator's
// own record says so.
#pragma once
#include <vector>

#include "events/record.h"

namespace indoubt::view {

class ReplicaLog {
  public:
    void take(const events::Record& record);  // RAFT-ENTRIES or RAFT-SNAPSHOT
    // YES in each term whose own entries this log has held behind (or as) the COMMIT of `xid`: only such count towards a majority
    // (Ongaro, Ousterhout 2014, figure 8).
    std::vector<events::InstanceVote> accepted(const base::Xid& xid) const;

  private:
    struct Entry { std::uint64_t term = 0; base::Xid commits; };  // empty: an END, or a leader's first
    struct Own { std::uint64_t term = 0, last = 0; };             // written while that was the replica's term, up to this index
    static constexpr std::size_t entries_max = 1024;

    std::uint64_t m_first = 1;  // index of the first entry kept
    std::vector<Entry> m_entries;
    std::vector<Own> m_own;
};

}  // namespace indoubt::view
