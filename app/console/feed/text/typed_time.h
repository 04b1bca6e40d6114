// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <optional>

#include "feed/text/wording.h"

namespace indoubt::console::feed {

// Parses "09:15", "09:15:30", "18 Dec, 09:15", "2026-12-18 09:15", "2026-12-18" or "20 min" in the given zone. A time without a date means
// its most recent occurrence. Returns nothing for invalid input.
std::optional<std::int64_t> momentOf(const QString& text, std::int64_t nowHlc, Zone zone);

}  // namespace indoubt::console::feed
