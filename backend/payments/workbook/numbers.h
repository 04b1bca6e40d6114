// SPDX-License-Identifier: GPL-3.0-or-later
// A workbook stores amounts, dates and times as binary floating-point numbers, and only the format of a cell says which is meant.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace indoubt::workbook {

struct NumberFormat {
    enum class Kind : std::uint8_t { plain, date, percent, scaled };  // scaled: shown in thousands, or with a shifted decimal point
    Kind kind = Kind::plain;
    std::string unit = {};     // the text beside the number, such as "€"
    std::string pattern = {};  // for identifiers, such as 00-00-00: the shown text, with a NUL for each digit
};
NumberFormat built_in_format(unsigned id);
NumberFormat parse_format(std::string_view code);

std::optional<double> parse_number(std::string_view text);  // only finite numbers

// A plain decimal without the error of the binary representation: 0.30000000000000004 gives "0.3". A subtraction magnifies that error, so
// a `calculated` value has at most nine decimals. Nothing is ever rounded to fewer than five decimals, which is more than any currency has.
std::string decimal_of(double value, bool calculated);
std::string in_pattern(std::string_view digits, std::string_view pattern);

// "2026-12-28" or "2026-12-28 09:30:00", or only the time for a value below 1. Empty if the value is out of range.
std::string date_of(double days, bool from_1904);

}  // namespace indoubt::workbook
