// SPDX-License-Identifier: GPL-3.0-or-later
// The right column of a figure under Raft: each replica's log and commit index, level with its lane.
#pragma once
#include "lessons/figure/figure.h"

namespace indoubt::lessons {

// Adds the newest entries that fit into `room`, and returns the width of the column. It is 0 if the protocol has no such log.
double add_raft_logs(Figure& figure, const simulation::Stepper& stepper, const FigureOptions& options, double room);

}  // namespace indoubt::lessons
