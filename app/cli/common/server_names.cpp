// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/server_names.h"

#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "client/api/operator_client.h"
#include "view/fold/xa.h"

namespace indoubt::cli {

namespace {

// One process talks to one service, and names are printed in places that have no client at hand.
struct ServerNames {
    std::mutex mutex;
    client::OperatorClient* client = nullptr;
    std::optional<std::vector<events::ClusterShape::Member>> members;
};

ServerNames& server_names() {
    static ServerNames names;
    return names;
}

// Nothing, unless the service presents database servers.
std::optional<std::vector<events::ClusterShape::Member>> attached_members() {
    ServerNames& names = server_names();
    const std::lock_guard lock(names.mutex);
    if (auto* const client = std::exchange(names.client, nullptr))
        if (const auto info = client->info(); info && view::has_databases(info->shape)) names.members = info->shape.members;
    return names.members;
}

}  // namespace

void look_up_server_names_at(client::OperatorClient* client) {
    const std::lock_guard lock(server_names().mutex);
    server_names().client = client;
}

std::string full_name(base::NodeId node) {
    if (const auto members = view::may_be_handle(node) ? attached_members() : std::nullopt)
        for (const auto& member : *members)
            if (member.node == node) return member.title;
    return node.name();
}

base::Result<base::NodeId> node_by_name(const std::string& name) {
    auto node = base::NodeId::parse(name);
    if (node && (*node == view::xa_node || *node == view::server_node(name))) return node;
    const auto members = attached_members();
    if (!members) return node;
    for (const auto& member : *members)
        if (member.title == name) return member.node;
    return view::parse_node_or_server(name);  // a removed server still has its log
}

}  // namespace indoubt::cli
