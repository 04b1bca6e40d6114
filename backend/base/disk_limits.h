// SPDX-License-Identifier: GPL-3.0-or-later
// Limits that keep a sound disk from taking more, each by its name and with what helps.
#pragma once
#include "base/text.h"

namespace indoubt::base {

// For an errno. Empty: it is something else.
Text no_room(int error_number);

}  // namespace indoubt::base
