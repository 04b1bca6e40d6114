// SPDX-License-Identifier: GPL-3.0-or-later
// Where the desktop has no file dialog, Qt shows its own, with columns for a smaller type than ours. GUI thread.
#pragma once

class QFileDialog;

namespace indoubt::console::widgets {

void widenColumns(QFileDialog& dialog);  // and the dialog, so that all of them are seen

}  // namespace indoubt::console::widgets
