// SPDX-License-Identifier: GPL-3.0-or-later
// Rows that a list keeps and that are not to be paid: "storniert", "cancelled", "作废", "paid". Pure functions; any thread.
#pragma once
#include <cstddef>
#include <optional>

#include "payments/files/csv_header.h"

namespace indoubt::workload {

// The column that says so. Nothing: the row is to be paid.
std::optional<std::size_t> marked_in(const CsvHeader& header, const CsvRow& row);

}  // namespace indoubt::workload
