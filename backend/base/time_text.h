// SPDX-License-Identifier: GPL-3.0-or-later
// Points in time as text. Patterns are those of absl::FormatTime, which rounds fractions of a second down. Any thread.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

namespace indoubt::base {

inline constexpr std::string_view iso_second = "%Y-%m-%dT%H:%M:%SZ", readable_second = "%Y-%m-%d %H:%M:%S UTC";

std::string utc_text(std::int64_t utc_ns, std::string_view pattern = "%Y-%m-%dT%H:%M:%E9SZ");  // "2026-11-20T08:15:30.000000000Z"
std::string local_text(std::int64_t utc_ns, std::int64_t offset_s, std::string_view pattern);
std::string date_text(std::int64_t days_since_1970);  // "2026-12-18"
// As mail and HTTP write it before the zone, in English whatever the locale: "Fri, 20 Nov 2026 08:15:30"
std::string header_date_text(std::int64_t utc_s);

}  // namespace indoubt::base
