// SPDX-License-Identifier: GPL-3.0-or-later
// Finds out from the mirrors whether a node's log has lost records. The node's StartGate acts on the result. Any thread.
#pragma once

#include "cluster/distributed/gateway/remote_node.h"
#include "cluster/node/members.h"
#include "cluster/repair/witnesses.h"

namespace indoubt::cluster {

class LogComparison {
  public:
    explicit LogComparison(const Roster& roster) : m_roster(roster) {}
    void hear(base::NodeId node, const ports::Recovered& mirror);
    void hear(const std::vector<ports::AppendPtr>& mirrored);
    LogVerdict judge(const RemoteNode& node, std::int64_t now_ns) const;  // all but hosts_compared

  private:
    Text missing_from(base::NodeId node, const LogSummary& log, std::int64_t now_ns) const;  // m_mutex

    const Roster& m_roster;
    mutable std::mutex m_mutex;
    Witnesses m_witnesses;
};

}  // namespace indoubt::cluster
