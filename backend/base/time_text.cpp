// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/time_text.h"

#include <absl/time/time.h>

#include <iomanip>
#include <sstream>

namespace indoubt::base {

std::string utc_text(std::int64_t utc_ns, std::string_view pattern) {
    return absl::FormatTime({pattern.data(), pattern.size()}, absl::FromUnixNanos(utc_ns), absl::UTCTimeZone());
}

std::string local_text(std::int64_t utc_ns, std::int64_t offset_s, std::string_view pattern) {
    return absl::FormatTime({pattern.data(), pattern.size()}, absl::FromUnixNanos(utc_ns), absl::FixedTimeZone(static_cast<int>(offset_s)));
}

std::string date_text(std::int64_t days_since_1970) {
    return absl::FormatTime("%E4Y-%m-%d", absl::FromUnixSeconds(days_since_1970 * 86'400), absl::UTCTimeZone());
}

std::string header_date_text(std::int64_t utc_s) {
    const std::tm parts = absl::ToTM(absl::FromUnixSeconds(utc_s), absl::UTCTimeZone());
    std::ostringstream text;
    text.imbue(std::locale::classic());
    text << std::put_time(&parts, "%a, %d %b %Y %H:%M:%S");
    return text.str();
}

}  // namespace indoubt::base
