// SPDX-License-Identifier: GPL-3.0-or-later
// Parses the time of a payment's reminder: "14:00", "in 10 min", "tomorrow 9:00", "22 Dec, 09:00", "2026-12-22T09:00Z", or "none".
#pragma once
#include <cstdint>
#include <string_view>

#include "base/result.h"
#include "view/fold/written_time.h"

namespace indoubt::view {

// Returns UTC nanoseconds after `now_ns`, or events::OperatorNote::look_no_more for "none". A time without a date always means today.
// `zone` is the user's time zone.
base::Result<std::int64_t> read_due(std::string_view text, std::int64_t now_ns, Zone zone);

}  // namespace indoubt::view
