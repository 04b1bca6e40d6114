// SPDX-License-Identifier: GPL-3.0-or-later
// Detects payments that complete, but slowly, before any of them is stuck.
#pragma once
#include <map>

#include "base/text.h"
#include "view/fold/causes/cause_history.h"
#include "view/fold/tables/node_table.h"

namespace indoubt::view {

class PaceMonitor {
  public:
    // The coordinator has received a vote. Only traced payments report this, and a payment is traced as soon as it is slow.
    void vote_arrived(const Transaction& tx, NodeId node, std::int64_t hlc);
    // Takes a payment that has just finished, updates the vote latencies, and reports sustained slowness to `causes`. A lock wait says
    // nothing about the speed of a node.
    void observe(const Transaction& tx, bool waited_for_lock, NodeTable& nodes, CauseHistory& causes);
    using Arrivals = std::map<NodeId, std::int64_t>;
    void end_runs() {
        m_by_branch.clear();
        m_by_coordinator.clear();
        m_late_votes.clear();
    }

  private:
    // Consecutive slow payments, from the begin of the first to the end of the last.
    struct SlowRun {
        std::int64_t since_hlc = 0, until_hlc = 0;
        std::uint32_t payments = 0;
    };
    void extend(CauseHistory& causes, Cause::Kind kind, NodeId id, SlowRun& run, const Transaction& tx) const;

    std::map<NodeId, SlowRun> m_by_branch, m_by_coordinator;  // Payments that one branch delayed, and all slow ones of a coordinator.
    std::map<Xid, Arrivals> m_late_votes;                     // Of open payments.
    std::int64_t m_usual_ns = 0;                              // The moving average of normal commits; 0 if unknown.
};

Text pace_text(const Episode& episode);  // "payments take 1.2 s, usually 5 ms"; empty unless the episode is one of slow payments.

}  // namespace indoubt::view
