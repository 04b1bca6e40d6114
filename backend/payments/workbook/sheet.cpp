// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/workbook/sheet.h"

namespace indoubt::workbook {

const Cell* Sheet::find(const Row& row, std::size_t column) const {
    for (const Cell& cell : cells_of(row))
        if (cell.column == column) return &cell;
    return nullptr;
}

const Cell* Sheet::merged_from_above(const Row& row, std::uint32_t column) const {
    auto merge = merges.lower_bound({column, row.number});
    if (merge == merges.begin()) return nullptr;
    --merge;
    return merge->first.first == column && merge->second.last_row >= row.number ? &merge->second.value : nullptr;
}

std::string cell_name(std::size_t column, std::size_t row) {
    std::string name = std::to_string(row);
    for (++column; column > 0; column = (column - 1) / 26) name.insert(name.begin(), static_cast<char>('A' + (column - 1) % 26));
    return name;
}

}  // namespace indoubt::workbook
