// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_amounts.h"

#include <algorithm>

#include "base/account_number.h"
#include "base/plain_text.h"
#include "base/written_amount.h"
#include "payments/files/currency_words.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }
bool all_digits(std::string_view text) { return std::all_of(text.begin(), text.end(), is_digit); }

// Expands a number such as "1.23456E+03" if it includes the cents, which spreadsheets may have dropped. Otherwise returns an empty string.
std::string without_exponent(std::string_view text) {
    const std::size_t e = text.find_first_of("Ee");
    if (e == text.npos || e < 3 || !is_digit(text[0]) || (text[1] != '.' && text[1] != ',')) return {};
    const std::string_view decimals = text.substr(2, e - 2), power = text.substr(e + (text.substr(e + 1).starts_with('+') ? 2 : 1));
    if (!all_digits(decimals) || !all_digits(power) || power.empty() || power.size() > 2) return {};
    const auto moved = static_cast<std::size_t>(std::stoi(std::string(power)));
    if (decimals.size() < moved + 2) return {};
    return text[0] + std::string(decimals.substr(0, moved)) + "." + std::string(decimals.substr(moved));
}

AmountReadings refused(Text why) { return {"", "", {}, std::move(why)}; }

std::string trimmed_of(std::string text, std::string_view signs) {
    std::erase_if(text, [signs](char c) { return signs.find(c) != signs.npos; });
    return collapse(text);
}

}  // namespace

AmountReadings read_amount(std::string_view written, bool chinese) {
    const std::string plain = base::plain_text(written);
    const std::string_view text = base::unguarded(plain);
    const std::string cell = fitted(collapse(written), 40);
    if (text.starts_with('#'))
        return refused(msg(
            "\"%1\" is a spreadsheet placeholder for an error or a column that is too narrow; correct the cell and export the file again",
            cell));
    if (const std::string exact = without_exponent(text); !exact.empty()) return {exact, exact, {}, {}};
    if (base::shortened(text))
        return refused(msg("\"%1\" was shortened by a spreadsheet; format the cell to show all digits and export the file again", cell));
    auto first = std::find_if(text.begin(), text.end(), is_digit);
    if (first == text.end()) return refused(msg("\"%1\" is not a valid amount (example: 120.00)", cell));
    if (first != text.begin() && (first[-1] == '.' || first[-1] == ',')) {
        const char before_mark = first - text.begin() > 1 ? first[-2] : ' ';
        if ((before_mark >= 'A' && before_mark <= 'Z') || (before_mark >= 'a' && before_mark <= 'z'))
            return refused(
                msg("\"%1\" is ambiguous: the mark before the digits may be a decimal separator or part of an abbreviation; put a space "
                    "between the currency and the amount",
                    cell));
        --first;  // .50
    }
    const auto last = std::find_if(text.rbegin(), text.rend(), is_digit).base();
    const std::string_view number(&*first, static_cast<std::size_t>(last - first));
    const std::string before(text.begin(), first);
    std::string behind(last, text.end());
    const bool whole_before_comma = behind.starts_with(",-");  // in "1.234,-" the point can only be a thousands separator
    // "120,-" and "120.--" have no cents.
    if (behind.starts_with(",-") || behind.starts_with(".-")) behind.erase(0, std::min(behind.find_first_not_of('-', 1), behind.size()));
    if (behind == "." || behind == ",") behind.clear();
    if (before.find('-') != before.npos || behind.find('-') != behind.npos ||
        (before.find('(') != before.npos && behind.find(')') != behind.npos))
        return refused(msg("\"%1\" is negative. An account statement cannot be imported as a list of payments", cell));
    AmountReadings out;
    for (const std::string& beside : {trimmed_of(before, "+"), trimmed_of(behind, "")}) {
        if (beside.empty()) continue;
        const base::Currency one = currency_named(beside, chinese);
        if (beside == "$" && uses_dollar_sign(out.currency)) continue;
        if (out.bare_dollar && uses_dollar_sign(one)) out.currency = one;
        out.bare_dollar = beside == "$";
        if (one.empty() || (!out.currency.empty() && out.currency != one))
            return refused(msg("\"%1\" is not a valid amount (example: 120.00): \"%2\" does not identify a single currency", cell,
                               fitted(beside, 20)));
        out.currency = one;
    }
    const auto [point, comma] = base::decimal_readings(number);
    out.point = point;
    out.comma = comma;
    if (whole_before_comma && !out.comma.empty()) out.point.clear();
    if (out.point.empty() && out.comma.empty()) return refused(msg("\"%1\" is not a valid amount (example: 120.00)", cell));
    return out;
}

}  // namespace indoubt::workload
