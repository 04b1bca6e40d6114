// SPDX-License-Identifier: GPL-3.0-or-later
// Applies the user's mapping to the first rows of a table: which row is the header, and which columns the mapping means. A row that may be
// either a header or a payment is an error until the user says which it is. Pure functions; any thread.
#pragma once
#include <map>
#include <optional>
#include <vector>

#include "payments/files/column_map.h"
#include "payments/files/csv_rows.h"

namespace indoubt::workload {

// The non-empty rows at the start of the file, among which the header may be.
std::vector<CsvRow> first_rows(CsvRows rows);

using ColumnChoices = std::map<std::size_t, CsvColumn>;  // by index; no_column: ignored
// `names` is the header, or as many empty fields as the table has columns.
Result<ColumnChoices> choose_columns(const std::vector<MappedColumn>& columns, const CsvRow& names);

// The line of the header, or 0 if there is none. `rows` is not empty.
Result<std::size_t> find_header_line(const std::vector<CsvRow>& rows, const Readings& readings);

bool resembles_payment(const CsvRow& row, std::size_t account_at, std::size_t amount_at);
std::string row_excerpt(const CsvRow& row);

}  // namespace indoubt::workload
