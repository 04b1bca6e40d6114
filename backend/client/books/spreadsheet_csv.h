// SPDX-License-Identifier: GPL-3.0-or-later
// Writes CSV that a spreadsheet opens without changing a value.
#pragma once
#include <string>

#include "client/books/period.h"

namespace indoubt::books {

inline constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";  // Without it, Excel does not assume UTF-8.

class SpreadsheetRow {
  public:
    explicit SpreadsheetRow(DecimalMark mark) : m_mark(mark) {}
    // A text that would become a number or a date is written as ="0012".
    SpreadsheetRow& texts(std::initializer_list<std::string> cells);
    SpreadsheetRow& value(const std::string& cell);                                  // The spreadsheet may interpret it.
    SpreadsheetRow& debit_and_credit(base::WideSum minor, base::Currency currency);  // negative: a debit
    std::string line() const { return m_cells.substr(1) + "\r\n"; }

  private:
    DecimalMark m_mark;
    std::string m_cells;  // each with a separator before it
};

}  // namespace indoubt::books
