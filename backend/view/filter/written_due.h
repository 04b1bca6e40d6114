// SPDX-License-Identifier: GPL-3.0-or-later
// When somebody wants to look at a payment again, as people write it: "14:00", "in 10 min", "tomorrow 9:00", "22 Dec, 09:00",
// "2026-12-22T09:00Z", or "none".
#pragma once
#include <cstdint>
#include <string_view>

#include "base/result.h"
#include "view/fold/written_time.h"

namespace indoubt::view {

// UTC ns, ahead of `now_ns`; events::OperatorNote::look_no_more for "none". A time without a date is one of today: whoever means another
// day says so. `zone`: of whoever writes it.
base::Result<std::int64_t> read_due(std::string_view text, std::int64_t now_ns, Zone zone);

}  // namespace indoubt::view
