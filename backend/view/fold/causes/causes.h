// SPDX-License-Identifier: GPL-3.0-or-later
// The time limits that determine how long a cause lasts. Include it from source files only.
#pragma once
#include <cstdint>

#include "base/limits.h"
#include "view/fold/rows.h"

namespace indoubt::view {

inline constexpr std::int64_t stuck_after_ns = base::limits::stuck_after_ms * 1'000'000;
// The time after a node or link recovers in which the nodes' timers retry the waiting payments and the retries complete.
inline constexpr std::int64_t catch_up_ns = base::limits::backoff_most_ms * 1'000'000 + 2 * stuck_after_ns;
// A slow node delays one payment after another. Delays that are less than this apart belong to the same ongoing cause.
inline constexpr std::int64_t quiet_ns = 15'000'000'000;

// A payment is slow only if it takes longer than this. From stuck_after_ns on, it has a cause of its own.
inline constexpr std::int64_t slow_ns = 400'000'000;

// Snapshot records that the log cannot date are numbered from 1 (cluster/history/history_replay.cpp).
inline bool is_a_time(std::int64_t hlc) { return hlc >= 1'000'000'000; }

// The parts of a cause's id. Times have at least 15 digits, because a node or a rule may be called "5".
std::optional<Cause::Kind> cause_kind(std::string_view word);  // in any case
std::int64_t cause_time(std::string_view digits);              // 0: not a time

// A slow node is late both with its votes and with applying decisions, so both are one cause.
inline Cause::Kind root(Cause::Kind kind) { return kind == Cause::Kind::not_delivered ? Cause::Kind::no_answer : kind; }

inline bool node_is_away(Cause::Kind kind) {
    return kind == Cause::Kind::node_down || kind == Cause::Kind::node_suspended || kind == Cause::Kind::node_unreachable;
}

// An outage in which no payment is stuck. The alert of a drain replaces it.
bool is_expected_while_drained(const Cause& cause);

}  // namespace indoubt::view
