// SPDX-License-Identifier: GPL-3.0-or-later
// Tab goes through a window in the order in which its parts were made, and so past a table that was made before the tabs above it, and last
// to a button that was made later. GUI thread.
#pragma once
class QWidget;

namespace indoubt::console::widgets {

// From now on Tab passes what stands within `around` as one reads it: as layouts and splitters place it.
void tabAsRead(QWidget* around);

}  // namespace indoubt::console::widgets
