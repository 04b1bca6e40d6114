// SPDX-License-Identifier: GPL-3.0-or-later
// Explains the limits that stop a healthy disk from accepting more data, and how to resolve each.
#pragma once
#include "base/text.h"

namespace indoubt::base {

// Describes an errno value. Returns an empty text if it is not such a limit.
Text no_room(int error_number);

}  // namespace indoubt::base
