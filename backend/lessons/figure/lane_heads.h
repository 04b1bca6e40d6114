// SPDX-License-Identifier: GPL-3.0-or-later
// The left column of a figure: each node's name, its own state and its money.
#pragma once
#include "lessons/figure/figure.h"

namespace indoubt::lessons {

// Adds the heads and the lanes below `top`, sets the figure's height and description, and returns the width of the column.
double add_lane_heads(Figure& figure, const simulation::Stepper& stepper, const std::vector<simulation::NodeSituation>& nodes,
                      const FigureOptions& options, double top);

}  // namespace indoubt::lessons
