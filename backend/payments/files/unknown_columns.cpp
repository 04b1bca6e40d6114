// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/unknown_columns.h"

#include <algorithm>

#include "payments/files/csv_dates.h"
#include "payments/files/csv_evidence.h"
#include "payments/files/currency_words.h"
#include "payments/files/letters.h"
#include "payments/files/table_numbers.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

// As folded() returns them.
constexpr std::string_view descriptive_words =
    " remark remarks note notes comment comments memo description bemerkung bemerkungen notiz notizen kommentar anmerkung remarque "
    "remarques commentaire observaciones nota notas opmerking opmerkingen observacoes 备注 说明 "
    "department dept team division section location site office branch region centre center position job role project "
    "abteilung bereich kostenstelle standort projekt departement departamento reparto afdeling 部门 所属部门 职位 岗位 项目 "
    "staff employee emp personnel customer personalnummer personalnr pers personal mitarbeiternummer kundennummer matricule matricola "
    "personeelsnummer 工号 员工编号 "
    "period month year week zeitraum monat abrechnungsmonat abrechnungszeitraum periode mois periodo mes mese maand 月份 期间 "
    "email mail phone telephone mobile address street city town postcode zip country telefon adresse strasse ort plz 邮箱 电话 手机 地址 ";
constexpr std::string_view words_beside_descriptions =
    " no nr number id code name title pay payroll cost internal home work of de du paie e ";

bool is_short_value(std::string_view cell) {
    constexpr std::size_t characters_max = 16, code_characters_max = 3;
    const bool is_identifier = cell.contains('@') || (cell.size() > code_characters_max && cell.find_first_of("0123456789") != cell.npos);
    return !is_identifier && utf8_length(cell) <= characters_max;
}

// A long number, or one with a leading zero, is an identifier.
bool is_date_amount_or_currency(const std::string& cell) {
    constexpr std::size_t identifier_digits = 8, bytes_max = 60;
    if (cell.size() > bytes_max) return false;
    if (cell.find_first_of("0123456789") == std::string::npos) return !currency_named(cell, true).empty();
    if (!read_date(cell).either().empty()) return true;
    const bool is_whole = cell.find_first_not_of("0123456789") == std::string::npos;
    if (is_whole && (cell.size() >= identifier_digits || (cell.size() > 1 && cell[0] == '0'))) return false;
    return read_table_number(cell).size.fault.empty();
}

}  // namespace

bool is_descriptive_heading(std::string_view heading) {
    const std::string text = folded(heading);
    auto words = words_of(text);
    std::erase_if(words, [](std::string_view word) { return lists_word(words_beside_descriptions, word); });
    return !words.empty() && std::ranges::all_of(words, [](std::string_view word) { return lists_word(descriptive_words, word); });
}

void ColumnValues::add(const std::string& cell, std::size_t line) {
    constexpr std::size_t examined_max = 500, distinct_max = 3;
    if (cell.empty()) {
        m_counts_rows = false;
        return;
    }
    if (m_filled++ == 0) m_first = {cell, line};
    const long number = std::strtol(cell.c_str(), nullptr, 10);
    m_counts_rows =
        m_counts_rows && cell == std::to_string(number) && (m_filled == 1 ? number == 0 || number == 1 : number == m_previous + 1);
    m_previous = number;
    m_all_short = m_all_short && is_short_value(cell);
    if (m_all_short && m_distinct.size() < distinct_max) m_distinct.insert(base::lower(cell));
    if (m_examined == examined_max) return;
    ++m_examined;
    if (m_all_short && m_yes_or_no.line == 0 && says_yes_or_no(cell)) m_yes_or_no = {cell, line};
    if (is_date_amount_or_currency(cell) && m_typed++ == 0) m_first_typed = {cell, line};
}

Text ColumnValues::doubt(const std::string& heading) const {
    constexpr std::size_t flag_values_max = 2;
    const auto text_of = [&](const Example& example) { return at_line(example.line, unread_value(heading, example.text)); };
    const bool has_no_name = heading.starts_with('#');
    if (m_filled == 0 || (m_counts_rows && (m_filled > flag_values_max || has_no_name))) return {};
    if (m_all_short && m_yes_or_no.line != 0) return text_of(m_yes_or_no);
    if (m_all_short && m_distinct.size() <= flag_values_max) return text_of(m_first);
    return 2 * m_typed >= m_examined ? text_of(m_first_typed) : Text();
}

Text unread_value(std::string_view heading, std::string_view value) {
    return msg("the column \"%1\" is not read, but its value \"%2\" may change the meaning of the row", fitted(heading, 60),
               fitted(value, 40));
}

}  // namespace indoubt::workload
