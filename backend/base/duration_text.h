// SPDX-License-Identifier: GPL-3.0-or-later
// Durations as text.
#pragma once
#include <cstdint>
#include <string>

#include "base/text.h"

namespace indoubt::base {

// A measured time, such as an age: "2.9 ms", "41 s", "2 min 5 s", "1 h 12 min". A time that is not positive is "0 s".
Text duration_text(std::int64_t ns);

// The same with one unit and a sign, for labels: "2.9 ms", "41 s", "2 min", "-1 h".
Text short_duration_text(std::int64_t ns);

// A configured time, in the largest unit from hours to milliseconds that divides it: "90 s", "5 min", "24 h".
Text exact_duration_text(std::int64_t ns);
// The same as it is written in an option or an alert rule: "90s", "5m", "24h". Programs parse this.
std::string duration_literal(std::int64_t ns);

}  // namespace indoubt::base
