// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes at the point in time shown. GUI thread.
#pragma once
#include <vector>

#include "feed/stream/feed.h"

namespace indoubt::console::feed {

// For the time before the cluster's last start, the console may have only log records, which do not show which nodes were up. Each node
// then has its current name and role, and its state is unknown.
std::vector<view::NodeRow> nodesShown(const Feed& feed);

}  // namespace indoubt::console::feed
