// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/plain_table.h"

#include <algorithm>
#include <set>

#include "base/bounded_read.h"
#include "base/decimal.h"
#include "base/plain_text.h"
#include "base/spelling.h"
#include "base/written_amount.h"
#include "payments/files/charset.h"
#include "payments/files/csv_rows.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

constexpr std::size_t plain_table_bytes_max = 16 << 20;

std::string column_list(const std::vector<std::string>& names) {
    std::string list;
    for (const std::string& name : names) list += (list.empty() ? "" : ", ") + name;
    return list;
}

base::Result<std::vector<std::string>> table_columns(const CsvRow& header, const TableFormat& format) {
    std::vector<std::string> columns;
    for (const std::string& field : header.fields)
        std::ranges::replace_if(
            columns.emplace_back(base::spelled(base::plain_text(field))), [](char c) { return c == ' ' || c == '-'; }, '_');
    const auto count = [&](const std::string& name) { return std::ranges::count(columns, name); };
    if (std::ranges::any_of(format.required, [&](const std::string& name) { return count(name) != 1; }))
        return error_at(header.line, msg("the first row must name the columns %1, each once", column_list(format.required)));
    for (const std::string& name : format.optional)
        if (count(name) > 1) return error_at(header.line, msg("the first row must name the columns %1, each once", name));
    return columns;
}

base::Result<TableRow> table_row(const CsvRow& row, const std::vector<std::string>& columns, const TableFormat& format) {
    std::vector<std::string> known = format.required;
    known.insert(known.end(), format.optional.begin(), format.optional.end());
    TableRow read{row.line, {}};
    for (const std::string& name : known) read.cells[name] = "";
    for (std::size_t i = 0; i < row.fields.size(); ++i) {
        const std::string value = base::plain_text(row.fields[i]);
        const auto cell = i < columns.size() ? read.cells.find(columns[i]) : read.cells.end();
        if (cell != read.cells.end())
            cell->second = value;
        else if (!value.empty())
            return error_at(row.line, msg("the value \"%1\" in column %2 would be ignored; only these columns are read: %3",
                                          fitted(value, 40), i + 1, column_list(known)));
    }
    // An unquoted 1,000 would otherwise spill into an optional column that is empty.
    if (row.fields.size() > columns.size() && !format.numbers.empty())
        return error_at(row.line, msg("the row has more fields than the header; a value that contains the separator must be quoted"));
    for (const std::string& name : format.required)
        if (read.cells[name].empty()) return error_at(row.line, msg("%1: the value is missing", name));
    return read;
}

// The decimal separator that the unambiguous numbers agree on, or 0.
char table_decimal_mark(const std::vector<TableRow>& rows, const TableFormat& format) {
    std::set<char> marks;
    for (const TableRow& row : rows)
        for (const std::string& name : format.numbers) {
            const std::string_view cell = row.cells.at(name);
            const auto [point, comma] = base::decimal_readings(cell.substr(cell.starts_with('-') ? 1 : 0));
            if (point.empty() != comma.empty()) marks.insert(point.empty() ? ',' : '.');
        }
    return marks.size() == 1 ? *marks.begin() : '\0';
}

base::Result<std::vector<TableRow>> with_plain_numbers(std::vector<TableRow> rows, const TableFormat& format) {
    const char mark = table_decimal_mark(rows, format);
    for (TableRow& row : rows)
        for (const std::string& name : format.numbers) {
            std::string& cell = row.cells[name];
            if (cell.empty()) continue;
            const auto plain = base::plain_number(cell, mark);
            const auto number = plain ? base::parse_decimal(*plain) : plain.error();
            if (!number) return error_at(row.line, msg("%1: %2", name, number.error().message));
            cell = *plain;
        }
    return rows;
}

}  // namespace

base::Result<std::vector<TableRow>> read_plain_table(const std::string& path, const TableFormat& format) {
    const auto bytes = base::read_file(path, plain_table_bytes_max);
    if (!bytes) return bytes.error();
    const auto text = decode_guessed(*bytes);
    if (!text) return text.error();
    const std::size_t separator = text->utf8.find_first_of(",;\t|");
    std::vector<std::string> columns;
    std::vector<TableRow> table;
    for (CsvRows rows(text->utf8, separator == std::string::npos ? ',' : text->utf8[separator]); !rows.done();) {
        const auto row = rows.next();
        if (!row) return row.error();
        if (is_empty(*row) || (columns.empty() && row->fields.front() == "sep=")) continue;
        if (columns.empty()) {
            const auto named = table_columns(*row, format);
            if (!named) return named.error();
            columns = *named;
            continue;
        }
        if (table.size() == format.rows_max) return base::invalid_argument(msg("a file can have at most %1 rows", format.rows_max));
        auto read = table_row(*row, columns, format);
        if (!read) return read.error();
        table.push_back(std::move(*read));
    }
    if (table.empty()) return base::invalid_argument(msg("the file has no rows below its header"));
    return with_plain_numbers(std::move(table), format);
}

}  // namespace indoubt::workload
