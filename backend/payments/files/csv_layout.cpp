// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_layout.h"

#include <algorithm>

#include "base/plain_text.h"
#include "base/strings.h"
#include "payments/files/csv_amounts.h"
#include "payments/files/csv_footers.h"
#include "payments/files/letters.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

std::string text_at(const CsvRow& row, std::size_t at) { return at < row.fields.size() ? base::plain_text(row.fields[at]) : std::string(); }

std::ptrdiff_t digit_count(std::string_view text) {
    return std::ranges::count_if(text, [](char c) { return c >= '0' && c <= '9'; });
}

std::vector<std::string> comparable_names(const CsvRow& row) {
    std::vector<std::string> names;
    for (const std::string& field : row.fields) names.push_back(comparable_name(field));
    return names;
}

// How many of the mapping's names a row has, and then how many well-known names.
std::pair<std::ptrdiff_t, std::ptrdiff_t> names_found(const CsvRow& row, const std::vector<MappedColumn>& columns) {
    const auto names = comparable_names(row);
    return {std::ranges::count_if(
                columns,
                [&](const MappedColumn& one) { return one.position == 0 && std::ranges::count(names, comparable_name(one.name)) > 0; }),
            std::ranges::count_if(row.fields, [](const std::string& field) { return column_named(field).column != no_column; })};
}

}  // namespace

std::vector<CsvRow> first_rows(CsvRows rows) {
    std::vector<CsvRow> first;
    while (!rows.done() && first.size() <= header_line_max) {
        auto row = rows.next();
        if (!row || row->fields.size() > table_columns_max) break;
        if (!is_empty(*row)) first.push_back(std::move(*row));
    }
    return first;
}

Result<ColumnChoices> choose_columns(const std::vector<MappedColumn>& columns, const CsvRow& names) {
    const auto known = comparable_names(names);
    ColumnChoices choices;
    for (const MappedColumn& mapped : columns) {
        std::size_t at = mapped.position - 1;
        if (mapped.position == 0) {
            const std::string name = comparable_name(mapped.name);
            at = static_cast<std::size_t>(std::ranges::find(known, name) - known.begin());
            if (at == known.size())
                return error_at(names.line,
                                msg("the mapping names the column \"%1\", which the file does not have", fitted(mapped.name, 60)));
            if (std::ranges::count(known, name) > 1)
                return error_at(names.line, msg("several columns are named \"%1\"; map them by position", fitted(mapped.name, 60)));
        } else if (at >= known.size()) {
            return error_at(names.line, msg("the mapping names column %1, but the last column is %2", mapped.position, known.size()));
        }
        const CsvColumn column = column_of_field(mapped.field);
        const bool repeatable = column == no_column || column == reference || column == creditor_name || column == debtor_name;
        if (choices.contains(at)) return error_at(names.line, msg("column %1 is mapped twice", at + 1));
        if (!repeatable && std::ranges::any_of(choices, [column](const auto& other) { return other.second == column; }))
            return error_at(names.line, msg("several columns are mapped to %1", mapped.field));
        choices.emplace(at, column);
    }
    return choices;
}

Result<std::size_t> find_header_line(const std::vector<CsvRow>& rows, const Readings& readings) {
    if (readings.header_line) return *readings.header_line;
    const auto position_of = [&](CsvColumn column) {
        const auto found = std::ranges::find(readings.columns, own_name(column), &MappedColumn::field);
        return found == readings.columns.end() ? 0 : found->position;
    };
    const std::size_t account_position = position_of(creditor_account), amount_position = position_of(amount);
    if (account_position == 0 || amount_position == 0 || std::ranges::count(readings.columns, std::size_t{0}, &MappedColumn::position) > 0)
        return std::ranges::max_element(rows, {}, [&](const CsvRow& row) { return names_found(row, readings.columns); })->line;
    constexpr std::ptrdiff_t digits_of_account = 8;
    const CsvRow& first = rows.front();
    if (const auto fits =
            choose_columns(readings.columns, *std::ranges::max_element(rows, {}, [](const CsvRow& row) { return row.fields.size(); }));
        !fits)
        return fits.error();
    const std::string account = text_at(first, account_position - 1), sum = text_at(first, amount_position - 1);
    if (base::is_iban(base::account_number(account))) return std::size_t{0};
    if (digit_count(account) >= digits_of_account && digit_count(sum) > 0) return std::size_t{0};
    if (!account.empty() && !sum.empty() && digit_count(account + sum) == 0) return first.line;
    return error_at(first.line, msg("cannot tell whether \"%1\" is a payment; specify the line of the header with --header-line, or "
                                    "--header-line 0 if there is none",
                                    row_excerpt(first)));
}

bool resembles_payment(const CsvRow& row, std::size_t account_at, std::size_t amount_at) {
    const std::string account = text_at(row, account_at);
    const AmountReadings sum = read_amount(text_at(row, amount_at), true);
    if (account.empty() || !sum.fault.empty()) return false;
    // A whole number can be the name of a column, such as a year.
    if (sum.either().find('.') != std::string::npos && !is_footer_text(account)) return true;
    return account.size() > 3 && (digit_count(account) > 0 || account.find('@') != account.npos);
}

std::string row_excerpt(const CsvRow& row) {
    return fitted(base::join(row.fields, ", ", [](const std::string& field) { return tidy(field); }), 100);
}

}  // namespace indoubt::workload
