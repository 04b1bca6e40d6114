// SPDX-License-Identifier: GPL-3.0-or-later
// What somebody does to nodes and faults goes around the protocol. The log of one node keeps who did it, and why. Any thread that may wait
// for a disk.
#pragma once
#include "base/text.h"
#include "cluster/config/options.h"
#include "cluster/node/members.h"

namespace indoubt::cluster {

class Audit {
  public:
    Audit(const Roster& members, ProgramLog log) : m_members(members), m_log(std::move(log)) {}
    // `struck`: the node it is done to. False: no node is up that could write it down.
    bool write(Text action, const events::OperatorNote& note, base::NodeId struck = {}) const;

  private:
    const Roster& m_members;
    const ProgramLog m_log;
};

}  // namespace indoubt::cluster
