// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/sheet_cells.h"

#include "base/plain_text.h"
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

}  // namespace

SheetCells::SheetCells(const workbook::Sheet& sheet, std::vector<CellRole> roles) : m_sheet(sheet), m_roles(std::move(roles)) {
    m_roles.resize(workbook::columns_max);
}

base::Result<> SheetCells::check_titles(std::size_t header_line, std::size_t account_line) const {
    for (const workbook::Row& row : m_sheet.rows) {
        if (row.number > header_line) break;
        for (const workbook::Cell& cell : m_sheet.cells_of(row)) {
            if (cell.kind == CellKind::uncalculated) return cell_error(cell.column, row.number, missing_result());
            if (cell.kind == CellKind::error) return cell_error(cell.column, row.number, error_value(m_sheet.text(cell)));
            if (cell.kind == CellKind::long_number && row.number == account_line)
                return cell_error(cell.column, row.number, fault_of(cell));
        }
    }
    return base::Ok{};
}

Text SheetCells::fault_of(const workbook::Cell& cell) const {
    const CellRole role = m_roles[cell.column];
    const std::string_view text = m_sheet.text(cell);
    const bool number = cell.kind == CellKind::number;
    if (cell.kind == CellKind::error) return error_value(text);
    if (cell.kind == CellKind::long_number || (number && is_numeric(role) && text.substr(0, text.find('.')).size() > whole_digits_max))
        return msg(
            "the number %1 may have been rounded, because spreadsheets keep only 15 digits; format the cell as text and enter it again",
            fitted(text, 40));
    if (!is_numeric(role) && role != CellRole::account) return {};
    if (cell.kind == CellKind::date)
        return msg("\"%1\" is formatted as a date or time; correct the format and the value", fitted(text, 40));
    using Shown = workbook::NumberFormat::Kind;
    if (const Shown shown = cell.style->format.kind;
        number && (shown == Shown::scaled || (shown == Shown::percent && role != CellRole::price)))
        return msg("%1 is shown as a percentage, in thousands or with a shifted decimal point; correct the format and the value", text);
    if (number && role == CellRole::account && text.find_first_of("-.") != text.npos) return msg("\"%1\" is not an account", text);
    return {};
}

base::Result<> SheetCells::prepare_cell(const workbook::Cell& cell, CsvRow& row) const {
    // Even a column that is not imported can mark a row as cancelled.
    if (cell.kind == CellKind::uncalculated) return cell_error(cell.column, row.line, missing_result());
    if (cell.kind == CellKind::text || m_roles[cell.column] == CellRole::unused) return base::Ok{};
    if (const Text fault = fault_of(cell); !fault.empty()) return cell_error(cell.column, row.line, fault);
    // A day number without a date format has five digits. Longer numbers are dates such as 20261228.
    if (cell.kind == CellKind::number && m_roles[cell.column] == CellRole::date && m_sheet.from_1904)
        if (const double days = *workbook::parse_number(m_sheet.text(cell)); days >= 35'064 && days < 100'000)
            row.fields[cell.column] = workbook::date_of(days, true);
    return base::Ok{};
}

base::Result<> SheetCells::fill_merged(CsvRow& row) const {
    for (std::uint32_t column = 0; !m_sheet.merges.empty() && column < m_sheet.width; ++column) {
        const workbook::Cell* merged = m_sheet.merged_from_above(*row.source, column);
        if (!merged) continue;
        if (is_numeric(m_roles[column])) return cell_error(column, row.line, msg("is merged with the amount above it; unmerge the cells"));
        row.fields[column] = m_sheet.text(*merged);
        if (auto prepared = prepare_cell(*merged, row); !prepared) return prepared;
    }
    return base::Ok{};
}

AmountReadings SheetCells::amount_of(const workbook::Cell& number, bool chinese, bool currency_stated) const {
    const std::string decimal(m_sheet.text(number)), unit = base::plain_text(number.style->format.unit);
    if (unit.empty()) return {decimal, decimal, {}, {}};
    const base::Currency shown = minor_unit_code(unit).empty() ? currency_named(unit, chinese) : base::Currency();
    // These signs need a stated currency. Any other unit could be a factor, such as "TEUR".
    const bool local_sign = unit == "¥" || unit == "￥" || unit == "kr" || unit == "Kč" || unit == "Ft" || unit == "lei" || unit == "R";
    if (!shown.empty() || (local_sign && currency_stated)) return {decimal, decimal, shown, {}, unit == "$"};
    return {"",
            "",
            {},
            msg("the format of the cell shows \"%1\", which does not identify a single currency; use a plain number format and a currency "
                "column",
                fitted(unit, 20))};
}

const workbook::Cell* SheetCells::struck_through(const CsvRow& row) const {
    for (const workbook::Cell& cell : m_sheet.cells_of(*row.source))
        if (cell.style->struck_out && m_roles[cell.column] != CellRole::unused) return &cell;
    return nullptr;
}

}  // namespace indoubt::workload
