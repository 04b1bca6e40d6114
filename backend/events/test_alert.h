// SPDX-License-Identifier: GPL-3.0-or-later
// The alert by which somebody tries whether alerts arrive: it rings like any other, and nothing is wrong.
#pragma once
#include <string>

#include "base/text.h"

namespace indoubt::events {

inline const std::string test_alert_rule = translatable("Test of the window");

}  // namespace indoubt::events
