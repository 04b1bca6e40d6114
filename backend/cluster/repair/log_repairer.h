// SPDX-License-Identifier: GPL-3.0-or-later
// A node that has lost records asks the logs of the others what it must write down again: a branch its payments, a coordinator which
// idempotency keys were used. One thread, page by page, while the cluster runs; until it is done the node takes no new payments, or it
// would judge them by books that are not whole.
#pragma once
#include <functional>
#include <map>
#include <set>

#include "base/periodic_task.h"
#include "cluster/node/node.h"

namespace indoubt::cluster {

class LogRepairer {
  public:
    struct Cluster {
        std::vector<Node*> nodes;
        std::function<std::vector<Node*>(const Node&)> witnesses_of;  // whose logs may prove what it has lost
        std::function<bool(base::NodeId)> knows_all;                  // what was decided of payments that it began; or it is no manager
        std::function<void(const std::string& line)> log;
    };
    explicit LogRepairer(Cluster cluster);
    void stop() { m_task.stop(); }

  private:
    // Of one life of a node, as far as it has been looked after.
    struct Care {
        base::Incarnation incarnation = 0;
        std::set<base::NodeId> unread, read;
        std::map<base::NodeId, std::uint64_t> unbooked;  // when this log was read last
        std::uint64_t written = 0;
        std::set<base::Xid> unproved;
    };
    void run();
    void look_after(Node& node, Life& life, Care& care);
    // All that the witness's log proves is written down when it returns; false: one of the two has ended meanwhile.
    bool ask(Node& witness, Node& node, Life& life, Care& care);
    // Whoever has lost records itself cannot tell all: the others may know what it did.
    std::vector<base::NodeId> others_to_ask(const Life& witness, const Node& node, const Life& life, const Care& care) const;
    // How many of its records were news to `life`; nothing: it could not be read, or has ended.
    std::optional<std::uint64_t> read_through(Life& witness, Life& life, base::NodeId lost, std::set<base::Xid>& unproved);
    std::optional<std::uint64_t> tell(Life& life, std::vector<events::RecordPtr>& records);
    // Of payments that no log proves: what all logs together let suppose becomes damage, which people see and put right. How many.
    std::uint64_t suppose(const Node& node, Life& life, Care& care);

    const Cluster m_cluster;
    std::map<const Node*, Care> m_cares;  // used by m_task only
    base::PeriodicTask m_task;
};

}  // namespace indoubt::cluster
