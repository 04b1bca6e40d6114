// SPDX-License-Identifier: GPL-3.0-or-later
// How large the console is drawn: one factor for everything, over what the system and QT_SCALE_FACTOR already ask for. Chosen by
// Ctrl++, Ctrl+- and Ctrl+0, and remembered for the person, not for one window. GUI thread.
#pragma once
#include <QSizeF>

namespace indoubt::console::shell {

// Before there is a QApplication: as it was chosen last time.
void rememberZoom();
// Before there is a window: on a screen that is too small for one, everything is drawn a little smaller, unless the person has chosen.
void fitZoom();
int fittingPercent(const QSizeF& room);  // 100 where a place has room as it is drawn

int zoomPercent();
// direction: 1 larger, -1 smaller, 0 as the system has it. All windows keep their size on the screen. False: there is nothing beyond.
bool changeZoom(int direction);

}  // namespace indoubt::console::shell
