// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the rows of a CSV file whose cells may be in the wrong columns, because a separator was added or left out.
#pragma once
#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "payments/files/csv_rows.h"

namespace indoubt::workload {

// Line numbers for a message. Only the first ones are kept.
class LineList {
  public:
    void add(std::size_t line);
    std::size_t size() const { return m_size; }
    Text text() const;  // "line 3" or "lines 3, 5"

  private:
    std::string m_text;
    std::size_t m_size = 0;
};

Text field_counts(std::size_t fields, std::size_t header);

class RowWidths {
  public:
    // `numbers` are the columns that contain numbers. `date` is one whose empty cells mean "today".
    RowWidths(const std::vector<std::string>& header, std::vector<std::size_t> numbers, char separator,
              std::optional<std::size_t> date = {});

    // The row was resized to the width of the header from `fields` fields, which removed only empty ones.
    base::Result<> add(const CsvRow& row, std::size_t fields);
    // Fails if a row has a surplus field that may have displaced a number. Returns the evidence for each line whose cells may be shifted.
    // Other irregular rows get a note. A surplus cell is always in doubt if it may have taken the place of an optional number.
    base::Result<std::map<std::size_t, Text>> finish(std::vector<Text>& notes, bool has_optional_numbers = false) const;

  private:
    struct Rows {
        LineList lines;
        std::size_t first_line = 0;
        std::size_t splits = 0;          // the rows in which two cells could be one number
        std::size_t displaced_line = 0;  // the first row in which a number follows a column of numbers
        bool between_numbers = false;    // That number is in a column of numbers too.
    };

    // What follows a column of numbers.
    struct Neighbour {
        bool has_text = false;
        std::set<std::size_t> widths;                                                         // of its numbers that continue nothing
        std::vector<std::pair<std::size_t, std::string>> joined = {}, with_one_decimal = {};  // lines, and the numbers that they may have
    };

    void look_for_split(const CsvRow& row, std::size_t at);
    void look_for_moved_date(const CsvRow& row, std::size_t fields);
    std::map<std::size_t, Text> shifted_lines(std::size_t usual_width) const;

    std::size_t m_width, m_named;  // The latter ends with the last name of the header.
    std::vector<std::size_t> m_numbers;
    char m_separator;
    std::map<std::size_t, Rows> m_rows;  // by their number of fields
    std::optional<std::size_t> m_date;
    std::optional<std::array<bool, 2>> m_dates_beside;  // whether the columns before and after it have dates anyway
    struct MovedDate {
        std::size_t line, fields, side;
    };
    std::vector<MovedDate> m_moved_dates;
    std::map<std::size_t, Neighbour> m_neighbours;  // by the column of numbers
    std::size_t m_count = 0;
    LineList m_short;
    bool m_text_follows = false;            // In some row, the other column that follows a number has none.
    std::optional<base::Error> m_unquoted;  // for the first 1,000 or 1,250.00 that ends in such a column
};

}  // namespace indoubt::workload
