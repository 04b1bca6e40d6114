// SPDX-License-Identifier: GPL-3.0-or-later
// Infers the decimal mark and the order of dates in a table from its unambiguous cells, so that the ambiguous ones can be read.
#pragma once
#include <initializer_list>
#include <vector>

#include "payments/files/csv_amounts.h"
#include "payments/files/csv_dates.h"

namespace indoubt::workload {

class DecimalMarks {
  public:
    void add(const AmountReadings& number, std::size_t line);
    Readings::Decimal shown() const;  // unsaid if the numbers show neither mark, or both
    bool has_comma() const { return m_comma_line != 0; }
    Text conflict() const;  // names a line with each mark; empty unless the numbers show both

  private:
    std::size_t m_point_line = 0, m_comma_line = 0;
};

class DateOrders {
  public:
    void add(const DateReadings& date);
    // Reads a valid date in the first of the `stated` orders that fits it, or else in the order that fits all dates. The result is empty
    // if the date is still ambiguous.
    std::string day_of(const DateReadings& date, std::initializer_list<Readings::Dates> stated, const std::string& today) const;

  private:
    std::vector<Readings::Dates> m_fitting{Readings::Dates::day_first, Readings::Dates::month_first, Readings::Dates::year_first};
};

Question date_question(const std::string& column, const std::string& written, const DateReadings& date);

}  // namespace indoubt::workload
