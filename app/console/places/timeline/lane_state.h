// SPDX-License-Identifier: GPL-3.0-or-later
// The state that a lane head shows for its node at the end of the diagram.
#pragma once
#include "places/timeline/scene.h"
#include "view/fold/rows.h"
#include "view/timeline/timeline_model.h"

namespace indoubt::console::timeline {

// `lane` is one of `model.lanes`. `node` is its row in the cluster view, or null.
LaneState laneState(const view::TimelineModel& model, const view::TimelineLane& lane, const view::NodeRow* node);

}  // namespace indoubt::console::timeline
