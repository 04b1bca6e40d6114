// SPDX-License-Identifier: GPL-3.0-or-later
// Applies the rules for the cells of a worksheet to a list of payments, which may also have totals and withheld rows.
#pragma once
#include "payments/files/csv_header.h"
#include "payments/files/sheet_cells.h"

namespace indoubt::workload {

class PaymentCells {
  public:
    PaymentCells(const workbook::Sheet& sheet, const CsvHeader& header, const Readings& readings);

    base::Result<> check_header(std::vector<Text>& remarks) const;
    // Fills in merged cells and dates, and rejects cells whose text would mislead. Only for rows that are not empty.
    base::Result<> prepare(CsvRow& row, std::vector<Text>& remarks) const;
    AmountReadings amount_of(const CsvRow& row) const;
    Text withheld(const CsvRow& row) const;  // why the row must not be paid, or empty

  private:
    const workbook::Sheet& m_sheet;
    const CsvHeader& m_header;
    SheetCells m_cells;
    bool m_currency_stated;
};

}  // namespace indoubt::workload
