// SPDX-License-Identifier: GPL-3.0-or-later
// A focused button that is disabled or changes its meaning would pass the focus to the next button, which the next Space would press. These
// functions move the focus to a safe widget instead, where Enter and Space are briefly ignored. GUI thread.
#pragma once
class QWidget;

namespace indoubt::console::widgets {

// Does nothing unless `going` or a child of it has the focus. The focus moves to the enclosing widget marked with letFocusRest(), or else
// to a nearby list.
void restFocus(const QWidget* going);
// Marks `place` as a target for the focus. If it contains cause cards, the button's card or its neighbour takes the focus instead.
void letFocusRest(QWidget* place);

}  // namespace indoubt::console::widgets
