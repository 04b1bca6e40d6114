// SPDX-License-Identifier: GPL-3.0-or-later
// How much of a payment's trace a node keeps: messages, locks, timers. Records are always kept.
#pragma once
#include <cstdint>
#include <string_view>

#include "base/result.h"

namespace indoubt::cluster {

enum class TraceLevel : std::uint8_t { off, sampled, all };
std::string_view word(TraceLevel level);
base::Result<TraceLevel> parse_trace_level(std::string_view text);

}  // namespace indoubt::cluster
