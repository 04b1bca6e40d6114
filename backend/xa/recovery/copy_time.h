// SPDX-License-Identifier: GPL-3.0-or-later
// The time at which a transaction manager's log was copied, as a person types it. Pure functions; any thread.
#pragma once
#include <cstdint>
#include <string_view>

#include "base/result.h"
#include "view/fold/written_time.h"

namespace indoubt::recovery {

// Accepts "now", "14:05" (today), "2026-11-20 14:05 +01:00" and the other forms of view::read_time, and returns milliseconds since 1970.
// An imprecise or ambiguous time gives its earliest meaning. INVALID_ARGUMENT: it is not a time, or it is in the future.
base::Result<std::int64_t> read_copy_time(std::string_view typed, std::int64_t now_ms, view::Zone zone = view::local_zone);

}  // namespace indoubt::recovery
