// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/sheet_cells.h"

#include <cmath>

#include "base/plain_text.h"
#include "payments/files/csv_footers.h"
#include "payments/files/currency_words.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

using CellKind = workbook::Cell::Kind;

constexpr std::size_t whole_digits_max = 12;  // This leaves three of a spreadsheet's 15 digits for the decimals.

base::Error cell_error(std::size_t column, std::size_t row, const Text& fault) {
    return base::invalid_argument(msg("cell %1: %2", workbook::cell_name(column, row), fault));
}

Text error_value(std::string_view text) { return msg("contains the error %1; correct its formula", fitted(text, 40)); }

Text missing_result() {
    return msg("the file does not contain the result of this formula; recalculate the workbook in a spreadsheet program and save it");
}

// The binary errors of a long column add up in its total, which is only compared and never paid.
void round_total(std::string& total) {
    if (const std::size_t point = total.find('.'); point != total.npos && total.size() - point > 5)
        total = workbook::decimal_of(std::round(*workbook::parse_number(total) * 1000) / 1000, true);
}

}  // namespace

SheetCells::SheetCells(const workbook::Sheet& sheet, const CsvHeader& header, const Readings& readings)
    : m_sheet(sheet),
      m_header(header),
      m_fields(workbook::columns_max, no_column),
      m_currency_stated(header.has(currency) || !header.currency.empty() || !readings.currency.empty()) {
    for (std::size_t field = 0; field < header.at.size(); ++field)
        for (const std::size_t column : header.at[field]) m_fields.at(column) = static_cast<CsvColumn>(field);
}

// A title can state the debtor, the currency or the date of all rows.
base::Result<> SheetCells::check_header(std::vector<Text>& remarks) const {
    for (const workbook::Row& row : m_sheet.rows) {
        if (m_header.absent || row.number > m_header.line) break;
        for (const workbook::Cell& cell : m_sheet.cells_of(row)) {
            if (cell.kind == CellKind::uncalculated) return cell_error(cell.column, row.number, missing_result());
            if (cell.kind == CellKind::error) return cell_error(cell.column, row.number, error_value(m_sheet.text(cell)));
            if (cell.kind == CellKind::long_number && row.number == m_header.debtor_account.line)
                return cell_error(cell.column, row.number, fault_of(cell));
        }
    }
    for (const CsvColumn field : {creditor_account, amount})
        if (m_sheet.hidden_columns[m_header.at[field].front()])
            remarks.push_back(msg("the column \"%1\" is used although it is hidden", m_header.name_of(field)));
    return base::Ok{};
}

Text SheetCells::fault_of(const workbook::Cell& cell) const {
    const CsvColumn field = m_fields[cell.column];
    const std::string_view text = m_sheet.text(cell);
    const bool number = cell.kind == CellKind::number;
    if (cell.kind == CellKind::error) return error_value(text);
    if (cell.kind == CellKind::long_number || (number && field == amount && text.substr(0, text.find('.')).size() > whole_digits_max))
        return msg(
            "the number %1 may have been rounded, because spreadsheets keep only 15 digits; format the cell as text and enter it again",
            fitted(text, 40));
    if (field != amount && field != creditor_account && field != debtor_account) return {};
    if (cell.kind == CellKind::date)
        return msg("\"%1\" is formatted as a date or time; correct the format and the value", fitted(text, 40));
    if (number && cell.style->format.kind == workbook::NumberFormat::Kind::scaled)
        return msg("%1 is shown as a percentage, in thousands or with a shifted decimal point; correct the format and the value", text);
    if (number && field != amount && text.find_first_of("-.") != text.npos) return msg("\"%1\" is not an account", text);
    return {};
}

base::Result<> SheetCells::prepare_cell(const workbook::Cell& cell, CsvRow& row) const {
    // Even a column that is not imported can mark a row as cancelled.
    if (cell.kind == CellKind::uncalculated) return cell_error(cell.column, row.line, missing_result());
    if (cell.kind == CellKind::text || m_fields[cell.column] == no_column) return base::Ok{};
    if (const Text fault = fault_of(cell); !fault.empty()) return cell_error(cell.column, row.line, fault);
    // A day number without a date format has five digits. Longer numbers are dates such as 20261228.
    if (cell.kind == CellKind::number && m_fields[cell.column] == execution_date && m_sheet.from_1904)
        if (const double days = *workbook::parse_number(m_sheet.text(cell)); days >= 35'064 && days < 100'000)
            row.fields[cell.column] = workbook::date_of(days, true);
    return base::Ok{};
}

base::Result<> SheetCells::prepare(CsvRow& row, std::vector<Text>& remarks) const {
    const std::size_t amount_at = m_header.at[amount].front();
    const bool has_amount = !row.fields[amount_at].empty();
    for (std::uint32_t column = 0; has_amount && !m_sheet.merges.empty() && column < m_sheet.width; ++column) {
        const workbook::Cell* merged = m_sheet.merged_from_above(*row.source, column);
        if (!merged) continue;
        if (column == amount_at) return cell_error(column, row.line, msg("is merged with the amount above it; unmerge the cells"));
        row.fields[column] = m_sheet.text(*merged);
        if (auto prepared = prepare_cell(*merged, row); !prepared) return prepared;
    }
    const std::string& account = row.fields[m_header.at[creditor_account].front()];
    const bool footer = account.empty() || (account.find_first_of("0123456789") == account.npos && is_footer_text(account));
    for (const workbook::Cell& cell : m_sheet.cells_of(*row.source)) {
        if (footer && cell.kind == CellKind::uncalculated) {
            row.fields[cell.column].clear();
            remarks.push_back(msg("cell %1 was not checked, because the file does not contain the result of its formula",
                                  workbook::cell_name(cell.column, row.line)));
        } else if (footer && cell.kind == CellKind::number && row.fields[cell.column] == m_sheet.text(cell)) {
            round_total(row.fields[cell.column]);
        } else if (!footer || cell.column == amount_at) {
            if (auto prepared = prepare_cell(cell, row); !prepared) return prepared;
        }
    }
    return base::Ok{};
}

AmountReadings SheetCells::amount_of(const CsvRow& row) const {
    const std::size_t column = m_header.at[amount].front();
    const workbook::Cell* cell = m_sheet.find(*row.source, column);
    if (!cell || cell->kind != CellKind::number || row.fields[column].starts_with('-'))
        return read_amount(collapse(row.fields[column]), m_header.chinese);
    const std::string decimal(m_sheet.text(*cell)), unit = base::plain_text(cell->style->format.unit);
    if (unit.empty()) return {decimal, decimal, {}, {}};
    const base::Currency shown = currency_named(unit, m_header.chinese);
    // These signs need a stated currency. Any other unit could be a factor, such as "TEUR".
    const bool local_sign = unit == "¥" || unit == "￥" || unit == "kr" || unit == "Kč" || unit == "Ft" || unit == "lei" || unit == "R";
    if (!shown.empty() || (local_sign && m_currency_stated)) return {decimal, decimal, shown, {}, unit == "$"};
    return {"",
            "",
            {},
            msg("the format of the cell shows \"%1\", which does not identify a single currency; use a plain number format and a currency "
                "column",
                fitted(unit, 20))};
}

Text SheetCells::withheld(const CsvRow& row) const {
    if (row.source->hidden) return msg("the row is hidden or filtered out; show it to import this payment");
    for (const workbook::Cell& cell : m_sheet.cells_of(*row.source))
        if (cell.style->struck_out && m_fields[cell.column] != no_column)
            return msg("cell %1 is struck through; remove that format to import this payment", workbook::cell_name(cell.column, row.line));
    return {};
}

}  // namespace indoubt::workload
