// SPDX-License-Identifier: GPL-3.0-or-later
// How long a cause is a cause; include from backend/view/*.cpp only.
#pragma once
#include <cstdint>

#include "base/limits.h"
#include "view/fold/view.h"

namespace indoubt::view {

inline constexpr std::int64_t stuck_after_ns = base::limits::stuck_after_ms * 1'000'000;
// After a node is back or a link is whole, what waited is tried again by the nodes' own timers, and has to come through.
inline constexpr std::int64_t catch_up_ns = base::limits::backoff_most_ms * 1'000'000 + 2 * stuck_after_ns;
// A slow node keeps one payment waiting, then the next. With less than this between them that is one cause, and it has not ended yet.
inline constexpr std::int64_t quiet_ns = 15'000'000'000;

// Nobody calls a payment slow that takes no longer. From stuck_after_ns on it has a cause of its own.
inline constexpr std::int64_t slow_ns = 400'000'000;

// Snapshot records that the log cannot date are numbered from 1 (cluster/history/history_replay.cpp).
inline bool is_a_time(std::int64_t hlc) { return hlc >= 1'000'000'000; }

// The parts of a cause's id. Times have at least 15 digits, because a node or a rule may be called "5".
std::optional<Cause::Kind> cause_kind(std::string_view word);  // in any case
std::int64_t cause_time(std::string_view digits);              // 0: not a time

// A node that is slow is late with its votes and with applying decisions: that is one cause.
inline Cause::Kind root(Cause::Kind kind) { return kind == Cause::Kind::not_delivered ? Cause::Kind::no_answer : kind; }

}  // namespace indoubt::view
