// SPDX-License-Identifier: GPL-3.0-or-later
// Writes every CSV of the product. A text that a spreadsheet would evaluate as a formula always gets an apostrophe. Pure functions.
#pragma once
#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::base {

struct CsvCell {
    enum class Kind : std::uint8_t { text, number, time };  // A spreadsheet may interpret the last two.
    CsvCell(std::string value = {}, Kind as = Kind::text) : text(std::move(value)), kind(as) {}
    CsvCell(const char* value) : text(value) {}
    friend bool operator==(const CsvCell&, const CsvCell&) = default;

    std::string text;
    Kind kind = Kind::text;
};
using CsvCells = std::vector<CsvCell>;

inline CsvCell csv_number(std::string plain) { return {std::move(plain), CsvCell::Kind::number}; }
inline CsvCell csv_count(std::integral auto count) { return csv_number(std::to_string(count)); }
inline CsvCell csv_time(std::string iso) { return {std::move(iso), CsvCell::Kind::time}; }

// The default is for scripts.
struct CsvStyle {
    bool spreadsheet = false;    // A text that would become a number or a date is written as ="0012".
    bool decimal_comma = false;  // Semicolons then separate the cells.

    std::string row(const CsvCells& cells) const;  // without a line break
    std::string line(const CsvCells& cells) const { return row(cells) + (spreadsheet ? "\r\n" : "\n"); }
    // The first line of a file. Without a byte order mark, Excel does not assume UTF-8.
    std::string header(const CsvCells& cells) const { return (spreadsheet ? "\xef\xbb\xbf" : "") + line(cells); }
};

std::string formula_guarded(const std::string& text);

}  // namespace indoubt::base
