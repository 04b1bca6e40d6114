// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/stream/nodes_shown.h"

#include <algorithm>

#include "view/fold/foreign.h"

namespace indoubt::console::feed {

std::vector<view::NodeRow> nodesShown(const Feed& feed) {
    const auto& view = feed.view();
    std::vector<view::NodeRow> rows = view.nodes();
    std::erase_if(rows, [&](const view::NodeRow& row) { return view::is_other_program(view, row.node); });
    if (view.shape() || !feed.newest().shape()) return rows;
    for (view::NodeRow& row : rows) row.state = view::NodeState::unknown;
    return rows;
}

bool lookAtServers(const view::View& view, std::int64_t nowHlc) {
    constexpr std::int64_t until_known = 7'000'000'000;  // what its manager settles within 5 s is not listed (cluster/xa/database_nodes.h)
    if (!view.shape() || !view::has_databases(*view.shape())) return false;
    const auto& members = view.shape()->members;
    return std::any_of(members.begin(), members.end(), [&](const auto& member) {
        const auto* row = view.node(member.node);
        return !row || row->state == view::NodeState::unknown ||
               (row->state == view::NodeState::up && nowHlc - row->since_hlc < until_known);
    });
}

std::vector<base::NodeId> silentNodes(const Feed& feed) {
    using Kind = view::Cause::Kind;
    std::vector<base::NodeId> silent;
    for (const auto& cause : feed.causes()) {
        const bool away = cause.kind == Kind::node_down || cause.kind == Kind::node_suspended;
        if (view::is_foreign(feed.view(), cause.node) || cause.node == view::own_node) continue;  // nobody here asks them
        if (cause.repaired_hlc == 0 && (away || (cause.kind == Kind::no_answer && !cause.late))) silent.push_back(cause.node);
    }
    std::sort(silent.begin(), silent.end());
    silent.erase(std::unique(silent.begin(), silent.end()), silent.end());
    return silent;
}

}  // namespace indoubt::console::feed
