// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/payment_cells.h"

#include <cmath>

#include "payments/files/csv_footers.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

std::vector<CellRole> payment_roles(const CsvHeader& header) {
    std::vector<CellRole> roles(workbook::columns_max);
    for (std::size_t field = 0; field < header.at.size(); ++field)
        for (const std::size_t column : header.at[field])
            roles.at(column) = field == amount                                        ? CellRole::number
                               : field == creditor_account || field == debtor_account ? CellRole::account
                               : field == execution_date                              ? CellRole::date
                                                                                      : CellRole::text;
    return roles;
}

// The binary errors of a long column add up in its total, which is only compared and never paid.
void round_total(std::string& total) {
    if (const std::size_t point = total.find('.'); point != total.npos && total.size() - point > 5)
        total = workbook::decimal_of(std::round(*workbook::parse_number(total) * 1000) / 1000, true);
}

}  // namespace

PaymentCells::PaymentCells(const workbook::Sheet& sheet, const CsvHeader& header, const Readings& readings)
    : m_sheet(sheet),
      m_header(header),
      m_cells(sheet, payment_roles(header)),
      m_currency_stated(header.has(currency) || !header.currency.empty() || !readings.currency.empty()) {}

// A title can state the debtor, the currency or the date of all rows.
base::Result<> PaymentCells::check_header(std::vector<Text>& remarks) const {
    for (const CsvColumn field : {creditor_account, amount})
        if (m_sheet.hidden_columns[m_header.at[field].front()])
            remarks.push_back(msg("the column \"%1\" is used although it is hidden", m_header.name_of(field)));
    return m_cells.check_titles(m_header.absent ? 0 : m_header.line, m_header.debtor_account.line);
}

base::Result<> PaymentCells::prepare(CsvRow& row, std::vector<Text>& remarks) const {
    using enum workbook::Cell::Kind;
    const std::size_t amount_at = m_header.at[amount].front();
    if (!row.fields[amount_at].empty())
        if (auto filled = m_cells.fill_merged(row); !filled) return filled;
    const std::string& account = row.fields[m_header.at[creditor_account].front()];
    const bool footer = account.empty() || (account.find_first_of("0123456789") == account.npos && is_footer_text(account));
    for (const workbook::Cell& cell : m_sheet.cells_of(*row.source)) {
        if (footer && cell.kind == uncalculated) {
            row.fields[cell.column].clear();
            remarks.push_back(msg("cell %1 was not checked, because the file does not contain the result of its formula",
                                  workbook::cell_name(cell.column, row.line)));
        } else if (footer && cell.kind == number && row.fields[cell.column] == m_sheet.text(cell)) {
            round_total(row.fields[cell.column]);
        } else if (!footer || cell.column == amount_at) {
            if (auto prepared = m_cells.prepare_cell(cell, row); !prepared) return prepared;
        }
    }
    return base::Ok{};
}

AmountReadings PaymentCells::amount_of(const CsvRow& row) const {
    const std::size_t column = m_header.at[amount].front();
    const workbook::Cell* cell = m_sheet.find(*row.source, column);
    if (!cell || cell->kind != workbook::Cell::Kind::number || row.fields[column].starts_with('-'))
        return read_amount(collapse(row.fields[column]), m_header.chinese);
    return m_cells.amount_of(*cell, m_header.chinese, m_currency_stated);
}

Text PaymentCells::withheld(const CsvRow& row) const {
    if (row.source->hidden) return msg("the row is hidden or filtered out; show it to import this payment");
    const workbook::Cell* struck = m_cells.struck_through(row);
    if (!struck) return {};
    return msg("cell %1 is struck through; remove that format to import this payment", workbook::cell_name(struck->column, row.line));
}

}  // namespace indoubt::workload
