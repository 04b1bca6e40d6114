// SPDX-License-Identifier: GPL-3.0-or-later
// Reads CSV text row by row, with RFC 4180 quoting and common deviations from it. A line ends with LF, CR LF or CR. A quoted field may
// contain separators, line ends and doubled quotes, may have spaces around it, and may be written as ="0012". Quotes in a field that does
// not begin with one are literal. A line that is a single quoted field with separators in it was saved as one cell by a spreadsheet, and is
// parsed again. Not thread-safe; the text must outlive the reader.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "payments/workbook/sheet.h"

namespace indoubt::workload {

struct CsvRow {
    std::size_t line = 0;  // its first line, counted from 1
    std::vector<std::string> fields;
    const workbook::Row* source = nullptr;  // if it is a row of a sheet
    std::uint64_t quoted = 0;               // one bit for each field, modulo 64

    bool is_quoted(std::size_t at) const { return (quoted >> (at % 64) & 1U) != 0; }
};
bool is_empty(const CsvRow& row);  // only spaces, separators and rules drawn with punctuation

class CsvRows {
  public:
    CsvRows(std::string_view text, char separator, std::size_t line = 1) : m_text(text), m_line(line), m_separator(separator) {}
    // All rows of a sheet have its full width, and one empty row stands for each gap.
    explicit CsvRows(const workbook::Sheet& sheet) : m_sheet(&sheet), m_line(1), m_separator('\t') {}

    const workbook::Sheet* sheet() const { return m_sheet; }
    bool done() const { return m_at >= (m_sheet ? m_sheet->rows.size() : m_text.size()); }
    char separator() const { return m_separator; }
    base::Result<CsvRow> next();

  private:
    bool at_line_end() const { return m_text[m_at] == '\n' || m_text[m_at] == '\r'; }
    CsvRow next_of_sheet();
    void take_line_end();
    base::Result<> read_quoted(std::string& field);
    void read_again(CsvRow& row) const;

    std::string_view m_text;
    const workbook::Sheet* m_sheet = nullptr;
    std::size_t m_at = 0, m_line;
    char m_separator;
};

}  // namespace indoubt::workload
