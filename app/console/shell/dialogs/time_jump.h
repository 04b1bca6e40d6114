// SPDX-License-Identifier: GPL-3.0-or-later
// The "Go to a time" command. It accepts common time formats and is available anywhere in the window.
#pragma once
#include "feed/stream/place.h"

namespace indoubt::console::shell {

// Asks for a time, and moves the whole console to it.
void askForTime(const feed::Context& context, QWidget* parent);

}  // namespace indoubt::console::shell
