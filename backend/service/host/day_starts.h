// SPDX-License-Identifier: GPL-3.0-or-later
// Translates the day of a daily total, which follows the machine's clock, into the hybrid time of the history. The two agree unless a
// wrong clock has left the logs ahead. Only then does a file, which the gateways share, note when each application's recent days began.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "service/host/host.h"

namespace indoubt::operators {

inline constexpr std::string_view day_starts_file = "day-starts.txt";

// Returns a hybrid time before which the application has submitted no payment on this day. It is 0 if none later than midnight is known.
// Call it before the application's first payment of each day, and again after each restart or failover. It blocks.
Result<std::int64_t> begin_application_day(Host& host, const std::string& application, events::Day day);

}  // namespace indoubt::operators
