// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/books/spreadsheet_csv.h"

#include "view/export/csv_tables.h"
#include "view/fold/text_match.h"

namespace indoubt::books {
namespace {

// "0012", "12E3", "1/2", "MAR-1" and "true" may. Such a text has no quote, so it cannot end the formula that holds it.
bool may_be_converted(const std::string& cell) {
    constexpr std::size_t formula_text_max = 255;
    constexpr std::string_view words = " january february march april may june july august september october november december am pm e t";
    std::string letters = view::lower(cell);
    if (letters == "true" || letters == "false") return true;
    if (cell.size() > formula_text_max || cell.find_first_of("0123456789") == cell.npos) return false;
    std::erase_if(letters, [](char c) { return std::string_view("0123456789 .,:/+-%()$").find(c) != std::string_view::npos; });
    return (letters.size() >= 3 || letters.find_first_not_of("et") == letters.npos || letters.ends_with('m')) &&
           words.find(" " + letters) != words.npos;
}

}  // namespace

SpreadsheetRow& SpreadsheetRow::value(const std::string& cell) {
    (m_cells += m_mark == DecimalMark::comma ? ';' : ',') += cell;
    return *this;
}

SpreadsheetRow& SpreadsheetRow::texts(std::initializer_list<std::string> cells) {
    for (const std::string& cell : cells) value(may_be_converted(cell) ? R"("="")" + cell + R"(""")" : view::csv_row({cell}));
    return *this;
}

SpreadsheetRow& SpreadsheetRow::debit_and_credit(base::WideSum minor, base::Currency currency) {
    std::string decimal = base::wide_sum_text(minor < 0 ? -minor : minor, currency);
    decimal.resize(decimal.find(' '));
    std::erase(decimal, ',');
    if (m_mark == DecimalMark::comma) std::ranges::replace(decimal, '.', ',');
    return minor < 0 ? value(decimal).value({}) : value({}).value(decimal);
}

}  // namespace indoubt::books
