// SPDX-License-Identifier: GPL-3.0-or-later
// Tracks the streams between nodes. Nodes that coordinate payments connect to all others at startup, and participants connect to each other
// with their first message. Any thread.
#pragma once
#include <condition_variable>
#include <map>
#include <mutex>
#include <set>

#include "cluster/node/members.h"

namespace indoubt::cluster {

class Links {
  public:
    explicit Links(const Members& members) : m_members(members) {}

    bool eager(base::NodeId from, base::NodeId to) const { return m_members.shape().manages(from) || m_members.shape().manages(to); }
    void linked(base::NodeId node, base::NodeId peer);
    void gone(base::NodeId node);
    // Waits until the startup links between all nodes that are up exist, or only those of `one` if it is not null. Returns false on
    // timeout.
    bool wait(std::int64_t most_ms, const Node* one);

  private:
    const Members& m_members;
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::map<base::NodeId, std::set<base::NodeId>> m_linked;
};

}  // namespace indoubt::cluster
