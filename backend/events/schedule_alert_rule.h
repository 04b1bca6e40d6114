// SPDX-License-Identifier: GPL-3.0-or-later
// The name of the built-in alert that fires when a scheduled payment has finally failed. Logs contain it, so it must not change.
#pragma once
#include <string>

#include "base/text.h"

namespace indoubt::events {

inline const std::string schedule_alert_rule = translatable("Scheduled payments failed");

}  // namespace indoubt::events
