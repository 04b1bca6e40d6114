// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/clock_gap.h"

#include "events/likeness.h"
#include "events/series.h"

namespace indoubt::events {

bool guards_clock(const ClusterShape& shape) { return shape.environment == "production"; }

Safeguard first_clock_safeguard(std::int64_t last_hlc) {
    return {.kind = Safeguard::Kind::clock, .at_ns = 1 + last_hlc / 1'000'000'000, .since_ns = last_hlc};
}

bool has_clock_gap(const Safeguard* clock, std::int64_t machine_ns) {
    if (!clock || clock->since_ns == 0) return false;
    return clock->state == Safeguard::State::open || machine_ns - clock->since_ns > clock_gap_max_ns;
}

bool was_due_at_once(const Record& scheduled) {
    const Payment& payment = *scheduled.payment;
    return !is_instalment(payment) && !is_repetition(payment) && day_of(scheduled.parking->due) == day_of_ns(scheduled.at_ns);
}

ClockCheck check_clock(const Safeguard* clock, std::int64_t hlc, std::int64_t machine_ns) {
    ClockCheck check{.machine_ns = machine_ns, .lead_ns = hlc - machine_ns > clock_lead_max_ns ? hlc - machine_ns : 0};
    if (!has_clock_gap(clock, machine_ns)) return check;
    check.needs_review = true;
    check.trusted_ns = clock->since_ns;
    check.found_ns = clock->state == Safeguard::State::open ? clock->found_ns : machine_ns;
    return check;
}

static std::string date_by_clock(std::int64_t ns) { return date_text(day_of_ns(ns)); }

Text ClockCheck::gap_problem() const {
    if (!needs_review) return {};
    return msg("the machine's clock jumped from %1 to %2, or the cluster was stopped for that long", date_by_clock(trusted_ns),
               date_by_clock(found_ns));
}

Text ClockCheck::gap_advice() const {
    if (!is_still_ahead()) return msg("the clock has been set back; check that today is %1", date_by_clock(machine_ns));
    return msg("if today is not %1, correct the clock first, or payments will be made early or expire", date_by_clock(machine_ns));
}

Text ClockCheck::lead_problem() const {
    if (lead_ns == 0) return {};
    return msg("the logs have reached %1, but the machine's clock shows %2; the history and statements use the later date",
               date_by_clock(machine_ns + lead_ns), date_by_clock(machine_ns));
}

Text ClockCheck::lead_advice() {
    return msg(
        "if the machine's clock is wrong, correct it; otherwise acknowledge this alert, because execution dates, limits and expiries "
        "follow the machine's clock");
}

}  // namespace indoubt::events
