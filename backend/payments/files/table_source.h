// SPDX-License-Identifier: GPL-3.0-or-later
// The steps from the bytes of a file to the header of its table, which every kind of table shares: the encoding, the separator and the
// titles. Any thread.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "payments/files/csv_rows.h"

namespace indoubt::workload {

std::string local_date();  // today's, which shows where a year of two digits stands

// Refuses a file that is empty or encrypted, or that has the format of another program.
base::Result<> check_file_kind(std::string_view bytes);
bool is_workbook(std::string_view bytes);

// `encoding` is the declaration for base::decode_text().
base::Result<std::string> decode_table(std::string_view bytes, const std::string& encoding, std::vector<Text>& notes);
std::string_view without_end_mark(std::string_view text);

// Replaces the fullwidth separators that a Chinese keyboard types, except within quotes.
std::string with_plain_separators(std::string_view text);
// Reads and removes a first line such as "sep=;", as spreadsheets do.
std::optional<char> said_separator(std::string_view& text);

struct TableSource {
    TableSource(std::string_view csv) : text(csv) {}
    TableSource(const workbook::Sheet& cells) : text(cells.content), sheet(&cells) {}
    std::string_view text;
    const workbook::Sheet* sheet = nullptr;
};

struct HeaderFit {
    bool whole = false;     // The row names every required column.
    std::size_t known = 0;  // the number of its known names
};
using RateHeader = std::function<HeaderFit(const CsvRow&)>;

struct HeaderSearch {
    std::vector<CsvRow> above;
    std::optional<CsvRow> first, header;  // the first non-empty row; the best candidate
    bool whole = false, wide = false;
    std::size_t known = 0;
    std::optional<base::Error> broken;
    std::optional<CsvRows> rows;  // the rows after the header
};
// Tries each separator on the first rows.
HeaderSearch search_header(TableSource source, const RateHeader& rate);
base::Error too_wide(std::size_t line);

}  // namespace indoubt::workload
