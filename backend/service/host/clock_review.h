// SPDX-License-Identifier: GPL-3.0-or-later
// The service's part of the review of the clock (events/clock_gap.h). The coordinators hold their payments without it.
#pragma once
#include <cstdint>

#include "events/clock_gap.h"
#include "service/host/host.h"

namespace indoubt::operators {

events::ClockCheck check_clock(const Host& host);
// The time by which authorisations expire. It is the machine's, but stands still at the last trusted time during a review.
std::int64_t expiry_time_ns(const Host& host);
// False during a review, and in production while no coordinator's log has been read.
bool trusts_clock(const Host& host);
// Logs a gap, or else the current time about once an hour. It blocks.
void log_clock(Host& host);
// Ends the review, and trusts the machine's clock as it is now. It blocks.
Result<> accept_clock(Host& host);

}  // namespace indoubt::operators
