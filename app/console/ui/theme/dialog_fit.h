// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a dialog's buttons on a screen that is too low for it. Everything above them then scrolls.
#pragma once

class QDialog;

namespace indoubt::console::theme {

void keepOnScreen(QDialog* dialog);

}  // namespace indoubt::console::theme
