// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/members.h"

#include "base/strings.h"
#include "base/text.h"
#include "engine/commit/machine.h"

namespace indoubt::cluster {

std::vector<Node*> Members::all() const {
    std::vector<Node*> nodes;
    for (const auto& node : m_nodes) nodes.push_back(node.get());
    return nodes;
}

void Members::add(std::unique_ptr<Node> node) {
    enrol(*node);
    m_nodes.push_back(std::move(node));
}

std::vector<Member*> Roster::managers() const {
    std::vector<Member*> nodes;
    for (const auto manager : m_shape->managers()) nodes.push_back(find(manager));
    return nodes;
}

Member* Roster::find(base::NodeId id) const {
    for (const auto& node : m_all)
        if (node->id() == id) return node;
    return nullptr;
}

base::Result<Member*> Roster::known(base::NodeId id) const {
    if (Member* node = find(id)) return node;
    const std::string names = base::join(m_all, ", ", [](const auto& node) { return node->id().name(); });
    return base::not_found(msg("node '%1' is not in this cluster; the nodes are %2", id.name(), names));
}

base::Result<std::shared_ptr<Endpoint>> Roster::reach(base::NodeId id) const {
    const auto node = known(id);
    if (!node) return node.error();
    return (*node)->reach();
}

bool Roster::replicated(const std::string& protocol) const {
    const auto found = commit::find_protocol(protocol);
    return found && (*found)->make_group && m_shape->managers().size() > 1;
}

std::vector<Member*> Roster::beginners() const {
    if (!replicated(m_shape->protocol.name)) return {m_all.front()};
    return managers();
}

bool Roster::all_coordinate() const { return commit::declared_of(m_shape->protocol.name).uses_store; }

events::Safeguard::State Roster::review_after_loss(base::NodeId lost) const {
    using enum events::Safeguard::State;
    return has_ledger(lost) ? restoring : m_shape->participates(lost) ? settled : open;
}

// The coordinator's log proves a participant's payments, and the participants' logs prove the coordinator's keys. With several managers, no
// single one knows all decisions, so every log is needed.
std::vector<base::NodeId> Roster::witnesses_of(base::NodeId lost) const {
    const bool everyone = m_shape->managers().size() > 1 || all_coordinate() || lost == m_shape->coordinator;
    std::vector<base::NodeId> witnesses;
    for (const auto& member : m_shape->members)
        if (member.node != lost && (everyone || member.node == m_shape->coordinator)) witnesses.push_back(member.node);
    return witnesses;
}

}  // namespace indoubt::cluster
