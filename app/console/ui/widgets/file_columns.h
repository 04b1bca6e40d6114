// SPDX-License-Identifier: GPL-3.0-or-later
// Widens the columns of Qt's fallback file dialog, which are sized for a smaller font than the console's. GUI thread.
#pragma once

class QFileDialog;

namespace indoubt::console::widgets {

void widenColumns(QFileDialog& dialog);  // also widens the dialog, so that all columns are visible

}  // namespace indoubt::console::widgets
