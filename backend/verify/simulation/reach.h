// SPDX-License-Identifier: GPL-3.0-or-later
// Who can talk to whom, exactly, at one moment: which nodes are there, which links carry, and which rules lose, cut or hold back messages
// for good. A rule that strikes only so many times stops nobody, for whoever gets no answer asks again.
#pragma once
#include <vector>

#include "verify/simulation/world.h"

namespace indoubt::simulation {

class Reach {
  public:
    explicit Reach(World& world) : m_world(&world), m_rules(world.faults().list()) {}

    bool there(NodeId node) const { return m_world->running(node); }
    // Sent often enough, a message of this kind arrives, and in time: before its sender would ask once more.
    bool carries(NodeId from, NodeId to, events::MessageKind kind, const Xid& xid) const;

  private:
    World* m_world;
    std::vector<runtime::FaultRule> m_rules;
};

}  // namespace indoubt::simulation
