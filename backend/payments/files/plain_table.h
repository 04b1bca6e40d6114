// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a CSV file whose first row names a fixed set of columns, in any order. No value is ignored.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/result.h"

namespace indoubt::workload {

struct TableFormat {
    std::vector<std::string> required, optional;
    std::vector<std::string> numbers;  // The cells of these columns become plain decimals.
    std::size_t rows_max = 0;
};

struct TableRow {
    std::size_t line = 0;
    std::map<std::string, std::string> cells;  // It has every column of the format.
};

// A file without rows is an error, and so is an empty cell in a required column.
base::Result<std::vector<TableRow>> read_plain_table(const std::string& path, const TableFormat& format);

}  // namespace indoubt::workload
