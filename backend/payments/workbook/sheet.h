// SPDX-License-Identifier: GPL-3.0-or-later
// The values of one worksheet. Rows count from 1 and columns from 0. Empty rows and cells are left out.
#pragma once
#include <bitset>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "payments/workbook/numbers.h"

namespace indoubt::workbook {

inline constexpr std::uint32_t columns_max = 500;

struct Style {
    NumberFormat format;
    bool struck_out = false;
};

struct Cell {
    // A long_number has more than the 15 digits that spreadsheets keep. A formula is uncalculated if the file does not have its result.
    enum class Kind : std::uint8_t { text, number, long_number, date, error, uncalculated };
    const Style* style = nullptr;        // owned by the Workbook
    std::uint32_t offset = 0, size = 0;  // in Sheet::content
    std::uint32_t column = 0;
    Kind kind = Kind::text;
    bool sums_column = false;  // Its formula adds up other cells of its column.
};

struct Row {
    std::uint32_t number = 0, first_cell = 0, cells = 0;
    bool hidden = false;
};

struct Sheet {
    struct Merge {
        std::uint32_t last_row = 0;
        Cell value;
    };

    std::string content;  // all values with separators; it does not depend on the program that saved the workbook
    std::vector<Row> rows;
    std::vector<Cell> cells;
    std::map<std::pair<std::uint32_t, std::uint32_t>, Merge> merges;  // those of several rows, by column and first row
    std::bitset<columns_max> hidden_columns;
    std::uint32_t width = 0;
    bool from_1904 = false;

    std::string_view text(const Cell& cell) const { return {content.data() + cell.offset, cell.size}; }
    std::span<const Cell> cells_of(const Row& row) const { return {cells.data() + row.first_cell, row.cells}; }
    const Cell* find(const Row& row, std::size_t column) const;
    const Cell* merged_from_above(const Row& row, std::uint32_t column) const;
};

std::string cell_name(std::size_t column, std::size_t row);  // "B7"

}  // namespace indoubt::workbook
