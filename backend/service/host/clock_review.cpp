// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/clock_review.h"

#include <algorithm>

#include "service/host/safeguard_logs.h"

namespace indoubt::operators {

events::ClockCheck check_clock(const Host& host) {
    const auto clock = newest_safeguard(host, events::Safeguard::Kind::clock);
    const std::int64_t hlc = host.now_ns();  // It is read first, so that a clock that jumps ahead meanwhile does not seem to be behind.
    return events::check_clock(clock ? &*clock : nullptr, hlc, host.machine_ns());
}

std::int64_t expiry_time_ns(const Host& host) {
    const events::ClockCheck check = check_clock(host);
    return check.needs_review ? std::min(check.trusted_ns, check.machine_ns) : check.machine_ns;
}

bool trusts_clock(const Host& host) {
    const auto clock = newest_safeguard(host, events::Safeguard::Kind::clock);
    if (!clock) return !events::guards_clock(host.facts().shape) || !keeps_safeguards(host);
    return !events::has_clock_gap(&*clock, host.machine_ns());
}

// The trusted time does not follow a clock that goes back, so a machine that boots with an old date causes no review once it is set.
void log_clock(Host& host) {
    constexpr std::int64_t interval_ns = 3'600'000'000'000;
    auto clock = newest_safeguard(host, events::Safeguard::Kind::clock);
    const std::int64_t now_ns = host.machine_ns();
    if (!clock || clock->state == events::Safeguard::State::open || now_ns - clock->since_ns < interval_ns) return;
    if (events::has_clock_gap(&*clock, now_ns)) {
        clock->state = events::Safeguard::State::open;
        clock->found_ns = now_ns;
    } else {
        clock->since_ns = now_ns;
    }
    clock->at_ns = std::max(host.now_ns(), clock->at_ns + 1);
    (void)write_everywhere(host, *clock);  // The next run repeats it.
}

Result<> accept_clock(Host& host) {
    const events::ClockCheck check = check_clock(host);
    auto clock = newest_safeguard(host, events::Safeguard::Kind::clock);
    if (!clock || !check.needs_review) return base::Ok{};
    clock->state = events::Safeguard::State::settled;
    clock->found_ns = check.found_ns;
    clock->since_ns = clock->accepted_ns = check.machine_ns;
    clock->at_ns = std::max(host.now_ns(), clock->at_ns + 1);
    return write_everywhere(host, *clock);
}

}  // namespace indoubt::operators
