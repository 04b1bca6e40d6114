// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/members.h"

#include "base/text.h"
#include "engine/commit/machine.h"

namespace indoubt::cluster {

std::vector<Node*> Members::all() const {
    std::vector<Node*> nodes;
    for (const auto& node : m_nodes) nodes.push_back(node.get());
    return nodes;
}

std::vector<Node*> Members::managers() const {
    std::vector<Node*> nodes;
    for (const auto manager : m_shape->managers()) nodes.push_back(find(manager));
    return nodes;
}

Node* Members::find(base::NodeId id) const {
    for (const auto& node : m_nodes)
        if (node->id() == id) return node.get();
    return nullptr;
}

base::Result<Node*> Members::known(base::NodeId id) const {
    if (Node* node = find(id)) return node;
    std::string names;
    for (const auto& node : m_nodes) names += (names.empty() ? "" : ", ") + node->id().name();
    return base::not_found(msg("node '%1' is not in this cluster; the nodes are %2", id.name(), names));
}

base::Result<std::shared_ptr<Life>> Members::reach(base::NodeId id) const {
    const auto node = known(id);
    if (!node) return node.error();
    return (*node)->reach();
}

bool Members::replicated(const std::string& protocol) const {
    const auto found = commit::find_protocol(protocol);
    return found && (*found)->make_group && m_shape->managers().size() > 1;
}

std::vector<Node*> Members::beginners() const {
    if (!replicated(m_shape->protocol.name)) return {m_nodes.front().get()};
    return managers();
}

}  // namespace indoubt::cluster
