// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes at the moment that is shown. GUI thread.
#pragma once
#include <vector>

#include "feed/stream/feed.h"

namespace indoubt::console::feed {

// Of the time before the cluster's last start the console may have the nodes' records only. These do not tell who was up: each node then
// has its name and role of now, and its state is unknown.
std::vector<view::NodeRow> nodesShown(const Feed& feed);
// The nodes that do not answer, by the causes that the alerts are made of.
std::vector<base::NodeId> silentNodes(const Feed& feed);

}  // namespace indoubt::console::feed
