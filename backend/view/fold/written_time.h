// SPDX-License-Identifier: GPL-3.0-or-later
// Parses and formats times: "09:15", "12:04:31.221 +01:00", "2026-11-20T09:15:30Z", "2026-11-20", the console's "21 Nov, 12:04" (also in
// Chinese), and JSON's nanoseconds since 1970. Local time depends on the zone, whose offset changes with daylight saving time.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/time_text.h"

namespace indoubt::view {

// Returns the offset from UTC, in seconds, at that time. A null Zone is UTC.
using Zone = std::int64_t (*)(std::int64_t utc_s);
std::int64_t local_zone(std::int64_t utc_s);  // of this process

// The local time in that zone, expressed as nanoseconds since 1970.
std::int64_t shown_ns(std::int64_t utc_ns, Zone zone);
// The first UTC time at which the local time is `shown` or later. Clocks skip an hour in spring and repeat one in autumn.
std::int64_t first_shown(std::int64_t shown, Zone zone);

// Both ends are inclusive.
struct Stretch {
    std::int64_t from = 0, to = 0;
    friend bool operator==(const Stretch&, const Stretch&) = default;
};
// The UTC ranges in which the local time of that zone is within `shown`. A repeated hour matches both times.
std::vector<Stretch> utc_of(Stretch shown, Zone zone);
using base::utc_text;
std::string time_text(std::int64_t utc_ns, Zone zone);  // "2026-11-20 09:15:30.221 +01:00"; 0: empty

struct WrittenTime {
    Stretch covers;                        // ns since 1970 or, without a date, since midnight: 09:15 covers a minute
    bool of_day = false;                   // without a date
    bool of_year = false;                  // "21 Nov" means the latest one; `covers` is in the year 2000
    std::optional<std::int64_t> offset_s;  // the zone it names
    // Converts it to UTC from a zone with that offset.
    WrittenTime at_offset(std::int64_t seconds) const;
};
std::optional<WrittenTime> read_time(std::string_view text);
// Moves `ns`, a time in the year 2000, to the latest year in which that day has begun. `now` is local time.
std::int64_t in_last_year(std::int64_t ns, std::int64_t now);
bool is_month(std::string_view word);  // "Nov", "November"; a comma may follow

}  // namespace indoubt::view
