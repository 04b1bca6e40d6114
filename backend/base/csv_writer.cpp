// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/csv_writer.h"

#include <algorithm>

#include "base/spelling.h"

namespace indoubt::base {
namespace {

bool is_signed_number(std::string_view text) {  // "-1,200.00", but not "-1 EUR", which a spreadsheet would evaluate
    return text.size() >= 2 && (text[0] == '-' || text[0] == '+') && text[1] >= '0' && text[1] <= '9' &&
           text.find_first_not_of("0123456789.,", 1) == text.npos;
}

bool is_plain_number(std::string_view text) {  // "-120.00 EUR", "+5.2 ms"
    if (text.size() < 2 || (text[0] != '-' && text[0] != '+') || text[1] < '0' || text[1] > '9') return false;
    const auto end = text.find_first_not_of("0123456789.,: ", 1);
    if (end == text.npos) return true;
    const std::string_view unit = text.substr(end);
    const auto is_of_unit = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '%'; };
    return unit == "\u00b5s" || (unit.size() <= 3 && std::all_of(unit.begin(), unit.end(), is_of_unit));
}

// Looks for a formula sign, including the full-width forms, after any number of apostrophes. A sign alone is not a formula.
bool may_be_formula(std::string_view text) {
    const auto begin = text.find_first_not_of('\'');
    if (begin == text.npos) return false;
    const std::string_view rest = text.substr(begin);
    for (const std::string_view sign : {"=", "+", "-", "@", "\t", "\r", "\n", "\uff1d", "\uff0b", "\uff0d", "\uff20"})
        if (rest.starts_with(sign) && rest.size() > sign.size()) return true;
    return false;
}

// A spreadsheet turns "0012", "12E3", "1/2", "MAR-1" and "true" into other values. Such a text has no quote, so it cannot end the formula
// that holds it.
bool may_be_converted(const std::string& cell) {
    constexpr std::size_t formula_text_max = 255;
    constexpr std::string_view words = " january february march april may june july august september october november december am pm e t";
    std::string letters = cell;
    std::ranges::transform(letters, letters.begin(), [](char c) { return spelled(c); });
    if (letters == "true" || letters == "false") return true;
    if (cell.size() > formula_text_max || cell.find_first_of("0123456789") == cell.npos) return false;
    std::erase_if(letters, [](char c) { return std::string_view("0123456789 .,:/+-%()$").find(c) != std::string_view::npos; });
    return (letters.size() >= 3 || letters.find_first_not_of("et") == letters.npos || letters.ends_with('m')) &&
           words.find(" " + letters) != words.npos;
}

std::string csv_quoted(const std::string& text) {
    if (text.find_first_of("\",;\t\r\n") == text.npos) return text;
    std::string quoted = "\"";
    for (const char c : text) quoted.append(c == '"' ? 2 : 1, c);
    return quoted + '"';
}

}  // namespace

std::string formula_guarded(const std::string& text) { return may_be_formula(text) && !is_plain_number(text) ? "'" + text : text; }

std::string CsvStyle::row(const CsvCells& cells) const {
    std::string out;
    for (const CsvCell& cell : cells) {
        if (&cell != cells.data()) out += decimal_comma ? ';' : ',';
        const bool is_protected = spreadsheet && cell.kind == CsvCell::Kind::text && may_be_converted(cell.text);
        const bool is_guarded = may_be_formula(cell.text) && !is_signed_number(cell.text);
        std::string text = csv_quoted(is_protected ? "=\"" + cell.text + '"' : is_guarded ? "'" + cell.text : cell.text);
        if (decimal_comma && cell.kind == CsvCell::Kind::number) std::ranges::replace(text, '.', ',');
        out += text;
    }
    return out;
}

}  // namespace indoubt::base
