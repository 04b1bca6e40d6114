// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes of a cluster and their roles. The shape is final before any node starts, and from then on any thread may ask.
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "cluster/node/node.h"

namespace indoubt::cluster {

// Nodes wherever they run. It does not own them.
class Roster {
  public:
    void enrol(Member& node) { m_all.push_back(&node); }  // in the order of the shape
    void take_shape(std::shared_ptr<const events::ClusterShape> shape) { m_shape = std::move(shape); }

    const events::ClusterShape& shape() const { return *m_shape; }
    const std::shared_ptr<const events::ClusterShape>& shared_shape() const { return m_shape; }
    auto begin() const { return m_all.begin(); }
    auto end() const { return m_all.end(); }
    const std::vector<Member*>& all() const { return m_all; }
    Member& coordinator() const { return *m_all.front(); }
    std::vector<Member*> managers() const;

    Member* find(base::NodeId id) const;                                   // null: there is none
    base::Result<Member*> known(base::NodeId id) const;                    // NOT_FOUND lists the nodes
    base::Result<std::shared_ptr<Endpoint>> reach(base::NodeId id) const;  // as known(), and as Member::reach()

    bool replicated(const std::string& protocol) const;  // over several managers, any of which may lead
    std::vector<Member*> beginners() const;              // whose logs hold the BEGIN of a payment
    bool all_coordinate() const;                         // any manager can begin payments without an election, as in etcd-2pc
    bool has_ledger(base::NodeId node) const { return m_shape->participates(node) && !m_shape->has_external_accounts(node); }
    events::Safeguard::State review_after_loss(base::NodeId lost) const;  // the state in which it starts
    std::vector<base::NodeId> witnesses_of(base::NodeId lost) const;      // the nodes whose logs may prove its lost records

  private:
    std::vector<Member*> m_all;
    std::shared_ptr<const events::ClusterShape> m_shape;
};

// The nodes that run in this process, up or down.
class Members : public Roster {
  public:
    void add(std::unique_ptr<Node> node);

    auto begin() const { return m_nodes.begin(); }
    auto end() const { return m_nodes.end(); }
    std::vector<Node*> all() const;
    Node* find(base::NodeId id) const { return static_cast<Node*>(Roster::find(id)); }

  private:
    std::vector<std::unique_ptr<Node>> m_nodes;
};

}  // namespace indoubt::cluster
