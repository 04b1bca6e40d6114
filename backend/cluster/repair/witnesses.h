// SPDX-License-Identifier: GPL-3.0-or-later
// Collects what the nodes' logs prove about each other. A missing, replaced or outdated log cannot reveal that itself. The other logs,
// however, name its incarnations, the records that decisions depend on, and its votes for committed payments. All of these were on that
// node's disk before the others learned of them. Internal to cluster.
#pragma once
#include <deque>
#include <map>
#include <unordered_set>

#include "base/text.h"
#include "engine/ports/ports.h"
#include "engine/runtime/expected.h"

namespace indoubt::cluster {

class Witnesses {
  public:
    // Reads the snapshot and the tail of a node's log.
    void hear(base::NodeId writer, const ports::Recovered& log);
    void hear(base::NodeId writer, const events::Record& record, std::int64_t hlc);

    base::Incarnation last_life(base::NodeId node) const { return m_expected.life(node); }  // named by another log, or 0
    base::Xid newest(base::NodeId manager) const;                                           // the last XID it issued, or empty
    std::uint64_t term() const { return m_term; }                                           // the highest Raft term in any log
    bool lived() const { return m_lived; }  // some log has accounts, payments or operator actions
    // Describes what the log of `node` lacks, or returns an empty text. `life` is the last incarnation known to have started.
    Text missed(base::NodeId node, const ports::Recovered& log, base::Incarnation life) const;

  private:
    static constexpr std::size_t votes_max = 256;    // a truncated log loses the newest votes first
    static constexpr std::size_t ended_max = 16384;  // beyond this, only the payments of those votes are kept
    struct Vote {
        std::int64_t hlc;  // of the decision that depends on it
        base::Xid xid;
    };
    runtime::Expected m_expected;
    std::map<base::NodeId, std::deque<Vote>> m_votes;
    std::unordered_set<base::Xid, base::IdHash> m_ended;  // committed and booked at every branch
    std::map<base::NodeId, base::Xid> m_newest;
    bool m_lived = false;
    std::uint64_t m_term = 0;
};

}  // namespace indoubt::cluster
