// SPDX-License-Identifier: GPL-3.0-or-later
// The legend of the diagram, drawn with the diagram's own strokes.
#pragma once

class QWidget;

namespace indoubt::console::timeline {

// Opens the legend as a popup below `button`. It deletes itself when it closes.
void showLegend(QWidget* button);

}  // namespace indoubt::console::timeline
