// SPDX-License-Identifier: GPL-3.0-or-later
// "Go to a time": read as people write times, from anywhere in the window.
#pragma once
#include <QString>
#include <cstdint>
#include <optional>

#include "feed/stream/place.h"

namespace indoubt::console::shell {

// "09:15", "09:15:30", "18 Dec, 09:15", "2026-12-18 09:15", "2026-12-18", "20 min": the moment meant, as clocks of that zone show it.
// Without a day the last one on which it has come. Nothing: it is no time.
std::optional<std::int64_t> momentOf(const QString& text, std::int64_t nowHlc, feed::Zone zone);

// Asks, and moves the whole console there.
void askForTime(const feed::Context& context, QWidget* parent);

}  // namespace indoubt::console::shell
