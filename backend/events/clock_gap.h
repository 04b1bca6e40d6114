// SPDX-License-Identifier: GPL-3.0-or-later
// A production cluster cannot tell a clock that is far ahead from a long downtime, so it leaves that to an operator. The safeguard of
// the kind `clock` has the last time that was trusted. Until a gap is accepted, nothing expires, and nothing is paid because of its date.
#pragma once
#include <cstdint>

#include "base/text.h"
#include "events/record.h"

namespace indoubt::events {

inline constexpr std::int64_t clock_gap_max_ns = 60 * 86'400'000'000'000;
inline constexpr std::int64_t clock_lead_max_ns = 86'400'000'000'000;  // of the hybrid clock over the machine's

bool guards_clock(const ClusterShape& shape);
// The version for a log that has none. Any version that the service writes replaces it.
Safeguard first_clock_safeguard(std::int64_t last_hlc);
// `clock` may be null. A gap that has been logged stays open after the machine's clock is corrected.
bool has_clock_gap(const Safeguard* clock, std::int64_t machine_ns);
// Whether a stored payment was due when it was stored, so that no date decides when it starts.
bool was_due_at_once(const Record& scheduled);

struct ClockCheck {
    bool needs_review = false;
    std::int64_t trusted_ns = 0, found_ns = 0;  // with needs_review: the machine's time before and after the gap
    std::int64_t machine_ns = 0;
    std::int64_t lead_ns = 0;  // how far the hybrid clock is ahead of the machine's; 0 unless it exceeds clock_lead_max_ns

    bool is_still_ahead() const { return needs_review && machine_ns - trusted_ns > clock_gap_max_ns; }
    Text gap_problem() const;  // empty without needs_review
    Text gap_advice() const;
    Text lead_problem() const;  // empty without lead_ns
    static Text lead_advice();
};
ClockCheck check_clock(const Safeguard* clock, std::int64_t hlc, std::int64_t machine_ns);

}  // namespace indoubt::events
