// SPDX-License-Identifier: GPL-3.0-or-later
// The time zone of business dates: execution dates, daily limits, statements and settlement windows. A process serves or uses one cluster
// at a time, and takes the zone from it. Thread-safe.
#pragma once
#include <cstdint>
#include <string>

#include "base/result.h"

namespace indoubt::base {

// The name of this machine's zone, such as "Europe/Berlin". It is empty if TZ or /etc/localtime defines a zone without naming it.
std::string machine_time_zone();
Result<> check_time_zone(const std::string& name);

// With an empty name, business dates follow the local time of the process.
Result<> set_business_zone(const std::string& name);
// The offset from UTC in seconds at that time.
std::int64_t business_offset(std::int64_t utc_s);
// Converts a local time of the zone, in seconds since 1970, to UTC.
std::int64_t business_time_to_utc(std::int64_t local_s);

}  // namespace indoubt::base
