// SPDX-License-Identifier: GPL-3.0-or-later
// Decides about the titles of a table and the columns that it does not read. Each is reported, and one that may change the meaning of
// the rows refuses the file until the user says otherwise.
#pragma once
#include <map>

#include "payments/files/plain_table.h"

namespace indoubt::workload {

// The format and the file must outlive it.
class FurtherCells {
  public:
    FurtherCells(const TableFormat& format, TableFile& file) : m_format(format), m_file(file) {}

    // `like_a_row`: it has every value that a row needs.
    base::Result<> add_title(const CsvRow& title, bool like_a_row);
    base::Result<> add_cell(std::size_t at, const FurtherCell& cell, bool is_surplus);  // It is to the right of the header.
    void report_columns() const;                                                        // after the last cell
    // Fails if a title gives the numbers another currency.
    base::Result<> check_currency(base::Currency unit);

  private:
    bool is_ignored(const std::string& name) const;
    base::Error refuse(const std::string& name, const Text& label, const Text& problem);

    const TableFormat& m_format;
    TableFile& m_file;
    std::map<std::size_t, bool> m_ignored;               // by the user, for each column that has had a value
    std::string m_names;                                 // of those columns
    std::map<base::Currency, std::string> m_currencies;  // with the title that names each
};

// Whether the rules of payment files find a status, a cancellation or a unit in a cell.
bool has_status_or_unit(const FurtherCell& cell);

}  // namespace indoubt::workload
