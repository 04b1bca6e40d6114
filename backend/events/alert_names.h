// SPDX-License-Identifier: GPL-3.0-or-later
// The names of the built-in alerts. Logs contain them, so they must not change.
#pragma once
#include <string>

#include "base/text.h"

namespace indoubt::events {

inline const std::string schedule_alert_rule = translatable("Scheduled payments failed");  // a scheduled payment has finally failed
inline const std::string test_alert_rule = translatable("Test of the window");             // a user tests whether notifications arrive

}  // namespace indoubt::events
