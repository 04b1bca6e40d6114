// SPDX-License-Identifier: GPL-3.0-or-later
// Decides about the titles of a table and the columns that it does not read. Each is reported, and one that may change the meaning of
// the rows refuses the file until the user says otherwise.
#pragma once
#include <map>

#include "payments/files/plain_table.h"
#include "payments/files/unknown_columns.h"

namespace indoubt::workload {

// The format and the file must outlive it.
class FurtherCells {
  public:
    FurtherCells(const TableFormat& format, TableFile& file) : m_format(format), m_file(file) {}

    // `like_a_row`: it has every value that a row needs.
    base::Result<> add_title(const CsvRow& title, bool like_a_row);
    base::Result<> add_cell(std::size_t at, const FurtherCell& cell, std::size_t line,
                            bool is_surplus);  // It is to the right of the header.
    base::Result<> finish();                   // after the last cell
    // Fails if a title gives the numbers another currency.
    base::Result<> check_currency(base::Currency unit);

  private:
    bool is_ignored(const std::string& name) const;
    base::Error refuse(const std::string& name, base::DoubtKind kind, const Text& problem);

    struct Column {
        std::string name;
        bool is_ignored = false, has_value = false;
        std::optional<ColumnValues> values = {};  // under an unknown heading
        std::string_view may_be = {};             // a column of numbers that the file lacks
    };

    base::Error refuse_column(const Column& column, const Text& problem);

    const TableFormat& m_format;
    TableFile& m_file;
    std::map<std::size_t, Column> m_columns;
    std::map<base::Currency, std::string> m_currencies;  // with the title that names each
};

// Offers to read the column `name` as `field`.
void offer_mapping(TableFile& file, const std::string& name, std::string_view field, std::string option);

// Whether the rules of payment files find a status, a cancellation or a unit in a cell.
bool has_status_or_unit(const FurtherCell& cell);

}  // namespace indoubt::workload
