// SPDX-License-Identifier: GPL-3.0-or-later
// Times as people write them, and as this program prints them: "09:15", "12:04:31.221 +01:00", "2026-11-20T09:15:30Z", "2026-11-20",
// "21 Nov, 12:04" of the console, in Chinese too, and the nanoseconds since 1970 of JSON. What a clock shows depends on its zone, and the
// zone on the season.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::view {

// How many seconds clocks are ahead of UTC at that second. Null: they show UTC.
using Zone = std::int64_t (*)(std::int64_t utc_s);
std::int64_t local_zone(std::int64_t utc_s);  // of this process

// What a clock of that zone shows then, as if it were nanoseconds since 1970.
std::int64_t shown_ns(std::int64_t utc_ns, Zone zone);
// When it first shows this, or more: clocks skip an hour in spring, and show one twice in autumn.
std::int64_t first_shown(std::int64_t shown, Zone zone);

// Both ends belong to it.
struct Stretch {
    std::int64_t from = 0, to = 0;
    friend bool operator==(const Stretch&, const Stretch&) = default;
};
// When a clock of that zone shows something of this stretch. An hour that comes twice is meant twice.
std::vector<Stretch> utc_of(Stretch shown, Zone zone);
std::string utc_text(std::int64_t utc_ns);              // "2026-11-20T08:15:30.000000000Z"
std::string time_text(std::int64_t utc_ns, Zone zone);  // "2026-11-20 09:15:30.221 +01:00"; 0: empty

struct WrittenTime {
    Stretch covers;                        // ns since 1970 or, without a date, since midnight: 09:15 covers a minute
    bool of_day = false;                   // without a date
    bool of_year = false;                  // "21 Nov": the last one; `covers` has the one of 2000
    std::optional<std::int64_t> offset_s;  // the zone it names
    // In UTC, if it was written in a zone of that offset.
    WrittenTime at_offset(std::int64_t seconds) const;
};
std::optional<WrittenTime> read_time(std::string_view text);
// The same day of the latest year in which it has begun: `ns` of 2000, `now` as clocks show it.
std::int64_t in_last_year(std::int64_t ns, std::int64_t now);
bool is_month(std::string_view word);  // "Nov", "November"; a comma may follow

}  // namespace indoubt::view
