// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/stream/nodes_shown.h"

namespace indoubt::console::feed {

std::vector<view::NodeRow> nodesShown(const Feed& feed) {
    const auto& view = feed.view();
    std::vector<view::NodeRow> rows = view.nodes();
    if (view.shape() || !feed.newest().shape()) return rows;
    for (view::NodeRow& row : rows) row.state = view::NodeState::unknown;
    return rows;
}

}  // namespace indoubt::console::feed
