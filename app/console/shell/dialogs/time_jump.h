// SPDX-License-Identifier: GPL-3.0-or-later
// The "Go to a time" command. It accepts common time formats and is available anywhere in the window.
#pragma once
#include <QString>
#include <cstdint>
#include <optional>

#include "feed/stream/place.h"

namespace indoubt::console::shell {

// Parses "09:15", "09:15:30", "18 Dec, 09:15", "2026-12-18 09:15", "2026-12-18" or "20 min" in the given zone. A time without a date means
// its most recent occurrence. Returns nothing for invalid input.
std::optional<std::int64_t> momentOf(const QString& text, std::int64_t nowHlc, feed::Zone zone);

// Asks for a time, and moves the whole console to it.
void askForTime(const feed::Context& context, QWidget* parent);

}  // namespace indoubt::console::shell
