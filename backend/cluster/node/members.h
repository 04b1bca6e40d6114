// SPDX-License-Identifier: GPL-3.0-or-later
// Which nodes the cluster has, and what each is there for. All of them live in this process, up or down, from before the cluster starts
// until it is gone. The shape is final once their logs have identified their cluster (NodeControl::open); from then on any thread may ask.
#pragma once
#include <future>
#include <memory>
#include <string>
#include <vector>

#include "cluster/node/node.h"

namespace indoubt::cluster {

class Members {
  public:
    void add(std::unique_ptr<Node> node) { m_nodes.push_back(std::move(node)); }  // the coordinator first
    void take_shape(std::shared_ptr<const events::ClusterShape> shape) { m_shape = std::move(shape); }
    const events::ClusterShape& shape() const { return *m_shape; }
    const std::shared_ptr<const events::ClusterShape>& shared_shape() const { return m_shape; }

    auto begin() const { return m_nodes.begin(); }
    auto end() const { return m_nodes.end(); }
    Node& coordinator() const { return *m_nodes.front(); }
    std::vector<Node*> all() const;
    std::vector<Node*> managers() const;
    Node* find(base::NodeId id) const;                                 // null: there is none
    base::Result<Node*> known(base::NodeId id) const;                  // NOT_FOUND names those that there are
    base::Result<std::shared_ptr<Life>> reach(base::NodeId id) const;  // as known(), and as Node::reach()

    // As reach(), then Life::ask().
    template <class Request>
    base::Result<std::future<runtime::OutAnswer>> ask(base::NodeId id, Request input) const {
        const auto life = reach(id);
        if (!life) return life.error();
        return (*life)->ask(std::move(input));
    }

    bool replicated(const std::string& protocol) const;  // over several managers, any of which may lead
    std::vector<Node*> beginners() const;                // whose logs hold the BEGIN of a payment

  private:
    std::vector<std::unique_ptr<Node>> m_nodes;
    std::shared_ptr<const events::ClusterShape> m_shape;
};

}  // namespace indoubt::cluster
