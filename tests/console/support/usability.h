// SPDX-License-Identifier: GPL-3.0-or-later
// The rules that every page and dialog of the console follows. Each function lists the violations, and is empty for a good window.
#pragma once
#include <QStringList>

class QDialog;
class QTabBar;
class QWidget;

namespace indoubt::tests {

// False for the control that only looks like tabs, and sets the rate of traffic.
bool showsPages(const QTabBar& tabs);

// Clipped or faint text, a primary button out of view, a control without an accessible name, a hidden tab, and headings, dates and empty
// states that break the conventions.
QStringList pageFaults(QWidget& window);

// The same, and the rules of the dialog frame. To try Ctrl+Enter safely, it disconnects the dialog's action, so close the dialog
// afterwards.
QStringList dialogFaults(QDialog& dialog);

}  // namespace indoubt::tests
