// SPDX-License-Identifier: GPL-3.0-or-later
// Dates as people, banks and spreadsheets write them: "18.12.2026", "Dec 18, 2026", "12/18/26", "2026年12月18日", "46374". Pure functions;
// any thread.
#pragma once
#include <string>
#include <string_view>

#include "base/text.h"
#include "payments/files/payment_file.h"

namespace indoubt::workload {

// As YYYY-MM-DD in each order of day, month and year. They differ where the text does not tell; one is empty where it cannot be read so,
// and all are where it is no date.
struct DateReadings {
    std::string day_first, month_first, year_first;
    Text fault = {};  // why it is not a valid day, if that is known: "February 2027 has 28 days"

    const std::string& in(Readings::Dates order) const;
    const std::string& either() const;
    const std::string& other() const;  // than either(); empty: there is one reading
    bool is_open() const { return !other().empty(); }
};
DateReadings read_date(std::string_view written);
Text not_a_date(std::string_view written);  // "\"31.02.2027\" is no day: February 2027 has 28 days"

// "27-12-26" has its year last if that is a day within half a year of `today`. The years that stand first and last are different ones, and
// so the other reading is then at least half a year away. An empty `today` decides nothing.
DateReadings without_distant_year(DateReadings date, const std::string& today);

}  // namespace indoubt::workload
