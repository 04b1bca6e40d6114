// SPDX-License-Identifier: GPL-3.0-or-later
// A button that goes off, or means something else from now on, hands the focus to the next one, and whoever types on presses that with the
// first space. So it rests elsewhere, and for a moment Enter and Space, which were meant for the button, do nothing there. GUI thread.
#pragma once
class QWidget;

namespace indoubt::console::widgets {

// Does nothing unless the focus is on it, or within it. It goes to the place around the button that was made for that, else to a list
// beside it.
void restFocus(const QWidget* going);
// Of the cards of causes that stand there the one with the button takes it, or its neighbour; without any the place itself.
void letFocusRest(QWidget* place);

}  // namespace indoubt::console::widgets
