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
    // Takes a payment that has just finished without waiting for a lock, and reports sustained slowness to `causes`.
    void observe(const Transaction& tx, const NodeTable& nodes, CauseHistory& causes);
    void end_runs() {
        m_by_branch.clear();
        m_by_coordinator.clear();
    }

  private:
    // Consecutive slow payments, from the begin of the first to the end of the last.
    struct SlowRun {
        std::int64_t since_hlc = 0, until_hlc = 0;
        std::uint32_t payments = 0;
    };
    void extend(CauseHistory& causes, Cause::Kind kind, NodeId id, SlowRun& run, const Transaction& tx) const;

    std::map<NodeId, SlowRun> m_by_branch, m_by_coordinator;  // Payments that one branch delayed, and all slow ones of a coordinator.
    std::int64_t m_usual_ns = 0;                              // The moving average of normal commits; 0 if unknown.
};

Text pace_text(const Episode& episode);  // "payments take 1.2 s, usually 5 ms"; empty unless the episode is one of slow payments.

}  // namespace indoubt::view
