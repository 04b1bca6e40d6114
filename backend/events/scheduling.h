// SPDX-License-Identifier: GPL-3.0-or-later
// A payment that has not started: why it waits, when it may start, and how the wait ended. It is identified by its idempotency key. It has
// no XID, because an open XID would prevent all newer ones from being forgotten.
#pragma once
#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/ids.h"
#include "base/text.h"
#include "events/caller_context.h"

namespace indoubt::events {

// started: it is an ordinary payment now. refused: a bank rejected it on its execution date. withdrawn: a user cancelled it. expired: it
// could not start in time.
enum class ParkedEnd : std::uint8_t { none = 0, started = 1, refused = 2, withdrawn = 3, expired = 4 };
inline constexpr int scheduled_ends = 4;
std::string_view word(ParkedEnd end);  // "waiting", "started", ...

// dated: its execution date is in the future. queued: it came from a message queue (QueuedRequest). review: the risk rules hold it, and a
// release replaces its record with a dated or queued one. risk: the rules rejected it, so it never starts.
enum class ParkingReason : std::uint8_t { dated = 0, queued = 1, review = 2, risk = 3 };
inline constexpr int parking_reasons = 3;  // the highest value
std::string_view word(ParkingReason reason);

struct Parking {
    std::string why;  // word(reason)
    std::string due;  // not before this day, YYYY-MM-DD
    ParkedEnd end = ParkedEnd::none;
    base::Xid xid;  // started, refused: its transaction
    ParkingReason reason = ParkingReason::dated;
    std::int64_t held_ns = 0;  // since when it is or was held for review; 0: never
    // If it ended without starting, these repeat fields of its payment, which the record of the end does not contain.
    Metadata metadata = {};
    std::string traceparent = {};
    std::string chain_key = {};  // of a follow-up: first_key_of_chain()
    friend bool operator==(const Parking&, const Parking&) = default;
};

inline constexpr int review_days = 1;            // a held payment expires at the end of this many days after it was due
inline constexpr int scheduled_late_days = 10;   // It may start up to this many days late. Then it expires, and an operator must decide.
inline constexpr int scheduled_shown_days = 30;  // A payment that never started is listed for this many days after its execution date.
// The end of that period, in UTC. It counts from the execution date and not from the withdrawal, because a file tends to be imported again
// around that date, and the withdrawal must still be known then. `due` is in days since 1970-01-01.
inline std::int64_t scheduled_listed_until_ns(std::int32_t due, std::int64_t over_ns) {
    constexpr std::int64_t day_ns = 86'400'000'000'000, last_day = 100'000;  // in 2243; a nanosecond clock overflows in 2262
    return std::max(std::min<std::int64_t>(due, last_day) * day_ns, over_ns) + scheduled_shown_days * day_ns;
}

}  // namespace indoubt::events
