// SPDX-License-Identifier: GPL-3.0-or-later
// What a worksheet says beyond the text of its cells: their types and formats, and which of them are merged or struck through.
#pragma once
#include <vector>

#include "payments/files/csv_amounts.h"
#include "payments/files/csv_rows.h"

namespace indoubt::workload {

// What a column of a table contains. Only a price can be a percentage.
enum class CellRole : std::uint8_t { unused, text, account, date, time, number, price };
constexpr bool is_numeric(CellRole role) { return role >= CellRole::number; }

class SheetCells {
  public:
    SheetCells(const workbook::Sheet& sheet, std::vector<CellRole> roles);  // by column

    // Checks the header and the titles above it. The title on `account_line` states an account.
    base::Result<> check_titles(std::size_t header_line, std::size_t account_line = 0) const;
    base::Result<> fill_merged(CsvRow& row) const;
    // Converts a day number to a date, and rejects a cell whose text would mislead.
    base::Result<> prepare_cell(const workbook::Cell& cell, CsvRow& row) const;
    // A number has no ambiguous decimal separator, and its format may name the currency.
    AmountReadings amount_of(const workbook::Cell& number, bool chinese, bool currency_stated) const;
    const workbook::Cell* struck_through(const CsvRow& row) const;  // the first such cell that is read, or null

  private:
    Text fault_of(const workbook::Cell& cell) const;

    const workbook::Sheet& m_sheet;
    std::vector<CellRole> m_roles;
};

}  // namespace indoubt::workload
