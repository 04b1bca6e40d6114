// SPDX-License-Identifier: GPL-3.0-or-later
// One payment on the cluster map: each node's vote or decision, and the last message on its link.
#pragma once
#include "places/watch/cluster_map.h"
#include "view/timeline/timeline_model.h"

namespace indoubt::console::watch {

void showPaymentAt(MapNode& node, const view::TimelineModel& payment);

}  // namespace indoubt::console::watch
