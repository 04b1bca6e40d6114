// SPDX-License-Identifier: GPL-3.0-or-later
// What a worksheet says about a payment beyond the text of its cells: types, formats, merged cells and hidden rows.
#pragma once
#include "payments/files/csv_amounts.h"
#include "payments/files/csv_header.h"
#include "payments/workbook/sheet.h"

namespace indoubt::workload {

class SheetCells {
  public:
    SheetCells(const workbook::Sheet& sheet, const CsvHeader& header, const Readings& readings);

    base::Result<> check_header(std::vector<Text>& remarks) const;
    // Fills in merged cells and dates, and rejects cells whose text would mislead. Only for rows that are not empty.
    base::Result<> prepare(CsvRow& row, std::vector<Text>& remarks) const;
    // A number has no ambiguous decimal separator, and its format may name the currency.
    AmountReadings amount_of(const CsvRow& row) const;
    Text withheld(const CsvRow& row) const;  // why the row must not be paid, or empty

  private:
    base::Result<> prepare_cell(const workbook::Cell& cell, CsvRow& row) const;
    Text fault_of(const workbook::Cell& cell) const;

    const workbook::Sheet& m_sheet;
    const CsvHeader& m_header;
    std::vector<CsvColumn> m_fields;  // by column
    bool m_currency_stated;
};

}  // namespace indoubt::workload
