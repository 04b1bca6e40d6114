// SPDX-License-Identifier: GPL-3.0-or-later
// Judges a column that is not read by its values, because no vocabulary of headings is complete. Flags, dates, amounts and currencies may
// change what is paid. Other text cannot.
#pragma once
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "base/text.h"

namespace indoubt::workload {

// Remarks, a department, a staff number, a period or an address. Their values are not judged.
bool is_descriptive_heading(std::string_view heading);

class ColumnValues {
  public:
    void add(const std::string& cell, std::size_t line);  // The cell is trimmed.
    // Why the column is in doubt, with the line of an example. Empty if it holds only text.
    Text doubt(const std::string& heading) const;

  private:
    struct Example {
        std::string text;
        std::size_t line = 0;
    };

    std::set<std::string> m_distinct;  // at most three
    std::size_t m_filled = 0, m_examined = 0, m_typed = 0;
    bool m_all_short = true, m_counts_rows = true;
    long m_previous = -1;
    Example m_first, m_first_typed, m_yes_or_no;
};

Text unread_value(std::string_view heading, std::string_view value);

}  // namespace indoubt::workload
