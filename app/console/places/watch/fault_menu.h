// SPDX-License-Identifier: GPL-3.0-or-later
// The menus and the tags with which the cluster map injects and removes faults.
#pragma once
#include <vector>

#include "feed/stream/place.h"
#include "places/watch/cluster_map.h"

class QMenu;

namespace indoubt::console::watch {

using Faults = std::vector<view::FaultRow>;

// Where the links to the participants begin: the elected leader, else the first acceptor that is up, else the coordinator.
base::NodeId leaderOf(const view::View& view);

void addCommandEntry(QMenu& menu, const feed::Context& context, const QString& id);     // if that command exists
void addClusterFaults(QMenu& menu, const feed::Context& context, const Faults& armed);  // the presets and the custom rule
// The node's commands and, where the cluster allows them, the faults of its disk and its links.
void addNodeActions(QMenu& menu, const feed::Context& context, base::NodeId node, const Faults& armed);

QList<MapFault> faultTags(const feed::Context& context, const Faults& armed);  // at the time that is shown
void removeFault(const feed::Context& context, std::uint64_t id);
void warnIfNeverFires(const feed::Context& context, const std::string& rule);

}  // namespace indoubt::console::watch
