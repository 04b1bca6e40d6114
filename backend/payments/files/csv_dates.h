// SPDX-License-Identifier: GPL-3.0-or-later
// Parses dates in common formats: "18.12.2026", "Dec 18, 2026", "12/18/26", "2026年12月18日", "46374". Pure functions; any thread.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "payments/files/payment_file.h"

namespace indoubt::workload {

// The date as YYYY-MM-DD for each order of day, month and year. The readings differ if the text is ambiguous. An impossible reading is
// empty, so all are empty if the text is not a date.
struct DateReadings {
    std::string day_first, month_first, year_first;
    Text fault = {};  // why it is not a valid day, if that is known: "February 2027 has 28 days"

    const std::string& in(Readings::Dates order) const;
    const std::string& either() const;
    const std::string& other() const;  // a reading that differs from either(); empty if there is none
    bool is_open() const { return !other().empty(); }
};
DateReadings read_date(std::string_view written);
// The dates with a four-digit year that stand in a sentence, without those that begin or end a period.
std::vector<DateReadings> single_dates_in(std::string_view sentence);
Text not_a_date(std::string_view written);  // the error message, with the cause if it is known

// Reads a date such as "27-12-26" with the year last if that is within half a year of `today`. The two candidate years differ, so the other
// reading is then at least half a year away. A date that is over a month past stays ambiguous if its other reading is in the future. If
// `today` is empty, the date is unchanged.
DateReadings without_distant_year(DateReadings date, const std::string& today);

}  // namespace indoubt::workload
