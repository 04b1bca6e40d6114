// SPDX-License-Identifier: GPL-3.0-or-later
// The result of a query: rows of strings, as both databases send them.
#pragma once
#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace indoubt::databases {

using Row = std::vector<std::optional<std::string>>;  // nullopt: NULL
using Rows = std::vector<Row>;

inline const std::string& text(const Row& row, std::size_t column) {
    static const std::string none;
    return column < row.size() && row[column] ? *row[column] : none;
}

template <class Number>
Number number(const Row& row, std::size_t column) {
    Number value = 0;
    const std::string& digits = text(row, column);
    std::from_chars(digits.data(), digits.data() + digits.size(), value);
    return value;
}

// The answer to statements that were sent without waiting.
enum class Arrival : std::uint8_t { waiting, succeeded, failed };

}  // namespace indoubt::databases
