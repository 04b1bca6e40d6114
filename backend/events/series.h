// SPDX-License-Identifier: GPL-3.0-or-later
// Standing orders and loans are series of scheduled payments, of which one waits at a time. The PARKED-OVER record that ends one payment
// carries the next, so that no crash can end a series or fork it.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "events/record.h"

namespace indoubt::events {

std::string_view word(Period period);  // "day", "week", ...

inline bool is_instalment(const Payment& payment) {
    return payment.recurrence && payment.recurrence->is_loan() && payment.recurrence->number > 0;
}

// Any payment of a standing order but the first.
inline bool is_repetition(const Payment& payment) {
    return payment.recurrence && !payment.recurrence->is_loan() && payment.recurrence->number > 1;
}

// The execution date of the payment with this number. It is empty after the year 2200, where every series ends.
std::string date_in_series(const Recurrence& series, std::uint32_t number);

// Later payments have keys such as "RENT/from-2027-01-31/no-2". Returns "RENT" for such a key, and any other key unchanged.
std::string_view series_key(std::string_view key);

// Null if the payment is the last one, or is not part of a series.
PaymentPtr next_in_series(const Payment& payment);

// The two records that a PARKED-OVER with a payment stands for. Tables and snapshots keep these.
struct SeriesStep {
    RecordPtr over, next;
};
SeriesStep split_series_step(const Record& over);

}  // namespace indoubt::events
