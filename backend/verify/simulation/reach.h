// SPDX-License-Identifier: GPL-3.0-or-later
// Exactly which nodes can communicate at one point in time: which nodes are up, which links work, and which rules permanently drop, cut or
// hold messages. A rule that triggers a limited number of times blocks nothing, because a node that gets no reply retries.
#pragma once
#include <vector>

#include "verify/simulation/world.h"

namespace indoubt::simulation {

class Reach {
  public:
    explicit Reach(World& world) : m_world(&world), m_rules(world.faults().list()) {}

    bool there(NodeId node) const { return m_world->running(node); }
    // Whether a message of this kind arrives if it is sent often enough, and arrives before its sender would retry.
    bool carries(NodeId from, NodeId to, events::MessageKind kind, const Xid& xid) const;

  private:
    World* m_world;
    std::vector<runtime::FaultRule> m_rules;
};

}  // namespace indoubt::simulation
