// SPDX-License-Identifier: GPL-3.0-or-later
// Sets the tab order to the reading order. Qt's default is the order of creation, which often differs from the layout. GUI thread.
#pragma once
class QWidget;

namespace indoubt::console::widgets {

// Makes Tab visit the widgets in `around` in the order in which layouts and splitters place them.
void tabAsRead(QWidget* around);

}  // namespace indoubt::console::widgets
