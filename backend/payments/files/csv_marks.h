// SPDX-License-Identifier: GPL-3.0-or-later
// Recognises rows that are marked as not to be paid: "storniert", "cancelled", "作废", "paid". Pure functions; any thread.
#pragma once
#include <cstddef>
#include <optional>

#include "payments/files/csv_header.h"

namespace indoubt::workload {

// Whether a column records that a row was paid or cancelled: "Date paid", "Bezahlt am", "Amount paid", but not "To be paid on".
bool is_done_column(std::string_view name);

bool marks_all_rows(std::string_view title);  // "Paid invoices", "Draft: do not pay"

// Whether the cell of a column that is not imported marks its row.
bool marks_row(std::string_view column, std::string_view cell);
// The column that marks the row. Returns nothing if the row is to be paid.
std::optional<std::size_t> marked_in(const CsvHeader& header, const CsvRow& row);

// Without a column of references, such a column is read as one. But it does not identify a payment, and may stop its row.
bool is_remark_column(std::string_view name);

}  // namespace indoubt::workload
