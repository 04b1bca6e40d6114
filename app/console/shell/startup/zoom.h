// SPDX-License-Identifier: GPL-3.0-or-later
// The console's zoom: one factor for everything, applied on top of the system scale and QT_SCALE_FACTOR. It is set with Ctrl++, Ctrl+- and
// Ctrl+0, and saved per user, not per window. GUI thread.
#pragma once
#include <QSizeF>

namespace indoubt::console::shell {

// Restores the saved zoom. Call it before the QApplication exists.
void rememberZoom();
// Reduces the zoom on a screen that is too small, unless the user has chosen one. Call it before a window exists.
void fitZoom();
int fittingPercent(const QSizeF& room);  // 100 if a place fits without scaling

int zoomPercent();
// `direction` is 1 to zoom in, -1 to zoom out, or 0 for the system scale. Windows keep their size on the screen. Returns false at the
// limit.
bool changeZoom(int direction);

}  // namespace indoubt::console::shell
