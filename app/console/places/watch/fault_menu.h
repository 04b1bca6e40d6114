// SPDX-License-Identifier: GPL-3.0-or-later
// The entries of the cluster map's menu that inject and remove faults.
#pragma once
#include "feed/stream/place.h"

class QMenu;

namespace indoubt::console::watch {

// For the node's disk and its link to `coordinator`. It adds nothing in a cluster that allows no faults.
void addFaultEntries(QMenu& menu, const feed::Context& context, base::NodeId node, base::NodeId coordinator);

}  // namespace indoubt::console::watch
