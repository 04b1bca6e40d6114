// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/stream/nodes_shown.h"

#include <algorithm>

namespace indoubt::console::feed {

std::vector<view::NodeRow> nodesShown(const Feed& feed) {
    const auto& view = feed.view();
    std::vector<view::NodeRow> rows = view.nodes();
    if (view.shape() || !feed.newest().shape()) return rows;
    for (view::NodeRow& row : rows) row.state = view::NodeState::unknown;
    return rows;
}

std::vector<base::NodeId> silentNodes(const Feed& feed) {
    using Kind = view::Cause::Kind;
    std::vector<base::NodeId> silent;
    for (const auto& cause : feed.causes()) {
        const bool away = cause.kind == Kind::node_down || cause.kind == Kind::node_suspended || cause.kind == Kind::node_unreachable;
        if (cause.repaired_hlc == 0 && (away || (cause.kind == Kind::no_answer && !cause.late))) silent.push_back(cause.node);
    }
    std::sort(silent.begin(), silent.end());
    silent.erase(std::unique(silent.begin(), silent.end()), silent.end());
    return silent;
}

}  // namespace indoubt::console::feed
