// SPDX-License-Identifier: GPL-3.0-or-later
// Operator actions on nodes and faults bypass the commit protocol, so their actor and reason are recorded in one node's log. Any thread
// that may wait for a disk.
#pragma once
#include "base/text.h"
#include "cluster/config/options.h"
#include "cluster/node/members.h"

namespace indoubt::cluster {

class Audit {
  public:
    Audit(const Roster& members, ProgramLog log) : m_members(members), m_log(std::move(log)) {}
    // `struck` is the affected node. Returns false if no node is up to log the action.
    bool write(Text action, const events::OperatorNote& note, base::NodeId struck = {}) const;

  private:
    const Roster& m_members;
    const ProgramLog m_log;
};

}  // namespace indoubt::cluster
