// SPDX-License-Identifier: GPL-3.0-or-later
// Recognises CSV lists and rows that are not credit transfers: direct debits, card payments, cheques and other payment types. An import
// makes only transfers, so paying them would move money in the wrong direction or in the wrong way. Pure functions; any thread.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "payments/files/csv_header.h"

namespace indoubt::workload {

bool is_direct_debit_column(std::string_view name);  // "Mandate ID", "Sequence type"
bool mentions_direct_debit(std::string_view text);   // "SEPA direct debits, January"
bool is_type_column(std::string_view name);          // "Type", "Payment method"
bool is_time_column(std::string_view name);          // "Execution time"

// The column that says that the row is not a transfer; nothing if it is one.
std::optional<std::size_t> other_type_in(const CsvHeader& header, const CsvRow& row);

}  // namespace indoubt::workload
