// SPDX-License-Identifier: GPL-3.0-or-later
// The theme that every window of the program uses. GUI thread.
#pragma once
#include "shell/startup/options.h"

namespace indoubt::console::shell {

void applyTheme(const Options& options);      // the one on the command line, or else the remembered one
void chooseTheme(theme::ThemeChoice choice);  // and remember it

}  // namespace indoubt::console::shell
