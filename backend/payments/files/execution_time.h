// SPDX-License-Identifier: GPL-3.0-or-later
// The time of day that a file gives with an execution date. The cluster schedules payments by day, so the time only decides whether a
// payment may be made now. Any thread.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

namespace indoubt::workload {

// "18:30+01:00" in "2026-12-18T18:30+01:00", "12:00:00" in the spreadsheet date "46374.5". Empty if there is only a date.
std::string time_in(std::string_view date_and_time);

// True for an empty time and for midnight, which programs append to plain dates.
bool is_start_of_day(std::string_view time);

// "21:05:00" for "9:05 PM", followed by the offset if the time has one. Empty if the time or its zone cannot be read.
std::string iso_time(std::string_view time);

// UTC ns of `time` on `date` (YYYY-MM-DD). A time without a zone is local. A time that cannot be read counts as the end of the day.
std::int64_t execution_ns(const std::string& date, std::string_view time);

}  // namespace indoubt::workload
