// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/table_numbers.h"

#include "base/decimal.h"
#include "base/plain_text.h"
#include "base/written_amount.h"
#include "payments/files/currency_words.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

constexpr int group_digits = 3;

bool is_padded(std::string_view plain) {
    return plain.contains('.') && plain.size() - plain.find('.') == group_digits + 1 && plain.ends_with('0');
}

// 110'165 is the quote of a Treasury future in 32nds, but also a Swiss number with a thousands separator.
bool may_be_32nds(std::string_view text) {
    const std::size_t at = text.find('\'');
    if (at == text.npos || text.size() != at + 1 + group_digits || text.find_first_not_of("0123456789'") != text.npos) return false;
    return ((at == 2 && text[0] >= '8') || (at == 3 && text[0] == '1')) && text.substr(at + 1, 2) < "32";
}

}  // namespace

TableNumber read_table_number(std::string written) {
    TableNumber number{std::move(written)};
    if (number.written.empty()) return number;
    std::string_view text = base::unguarded(number.written);
    const auto strip = [&text](std::string_view before, std::string_view after) {
        if (text.size() <= before.size() + after.size() || !text.starts_with(before) || !text.ends_with(after)) return false;
        text = text.substr(before.size(), text.size() - before.size() - after.size());
        return true;
    };
    number.percent = strip("", "%");
    const bool has_no_cents = text.ends_with(",-") || text.ends_with(".-") || text.ends_with("--");
    number.negative = strip("-", "") || strip("\u2212", "") || strip("(", ")") ||
                      (!has_no_cents && text.find_first_of("0123456789") != text.npos && strip("", "-"));
    number.size = read_amount(text, false);
    // Nobody quotes thousands of percent.
    if (number.percent && number.size.is_open()) (number.size.point.contains('.') ? number.size.comma : number.size.point).clear();
    return number;
}

void TableNumbers::add(const TableNumber& number, std::size_t line) {
    m_marks.add(number.size, line);
    m_padded = m_padded || (!number.size.is_open() && is_padded(number.size.either()));
}

base::Result<> TableNumbers::check_marks() const {
    const Text conflict = m_marks.conflict();
    if (conflict.empty()) return base::Ok{};
    return base::invalid_argument(msg("%1; use one decimal separator in the whole file", conflict));
}

base::Error TableNumbers::ask(const TableNumber& number) {
    const auto meant = [&number](const std::string& size) {
        const auto parsed = base::parse_decimal((number.negative ? "-" : "") + size);
        return parsed ? base::exact_text(*parsed) : size;
    };
    const std::string first = meant(number.size.point), second = meant(number.size.comma);
    if (m_marks.shown() != Readings::Decimal::comma)
        m_file.offer(msg("Read as %1", first), "--decimal point").decimal = Readings::Decimal::point;
    if (m_marks.shown() != Readings::Decimal::point)
        m_file.offer(msg("Read as %1", second), "--decimal comma").decimal = Readings::Decimal::comma;
    return base::invalid_argument(msg("\"%1\" is ambiguous (%2 or %3); if thousands are meant, write %4", fitted(number.written, 40), first,
                                      second, number.size.point.contains('.') ? second : first));
}

base::Result<std::string> TableNumbers::plain(const TableNumber& number, base::Currency unit, int decimals) {
    using enum Readings::Decimal;
    const AmountReadings& size = number.size;
    if (number.written.empty()) return std::string();
    if (!size.fault.empty()) return base::invalid_argument(size.fault);
    if (!size.currency.empty() && size.currency != unit && !(size.bare_dollar && uses_dollar_sign(unit)))
        return base::invalid_argument(unit.empty()
                                          ? msg("\"%1\" must not have a currency", fitted(number.written, 40))
                                          : msg("\"%1\" is in %2, not %3", fitted(number.written, 40), size.currency.code(), unit.code()));
    std::string text = size.either();
    if (size.is_open()) {
        const Readings::Decimal said = m_file.answers.decimal, shown = m_marks.shown(), mark = said == unsaid ? shown : said;
        if (mark == unsaid || (shown != unsaid && shown != mark)) return ask(number);
        text = mark == point ? size.point : size.comma;
        // Even beside 120.50, a quantity of 1.000 is more likely to be a thousand than to have three needless decimals.
        if (said == unsaid && decimals < group_digits && is_padded(text) && !m_padded) return ask(number);
    }
    if (const auto parsed = base::parse_decimal(text); !parsed) return parsed.error();
    return (number.negative ? "-" : "") + text;
}

base::Result<std::string> TableNumbers::quantity(const TableNumber& number, int decimals) {
    if (number.percent) return base::invalid_argument(msg("only a price can be a percentage"));
    return plain(number, {}, decimals);
}

base::Result<std::string> TableNumbers::price(const TableNumber& number, base::Currency unit) {
    if (may_be_32nds(number.written))
        return base::invalid_argument(
            msg("\"%1\" may be a quote in 32nds; write it as a decimal number without an apostrophe", number.written));
    auto text = plain(number, unit, group_digits);
    if (text && number.percent) *text += '%';
    return text;
}

base::Result<base::Amount> TableNumbers::amount(const TableNumber& number, base::Currency unit) {
    if (number.written.empty()) return base::Amount{0, unit};
    if (number.percent) return base::invalid_argument(msg("only a price can be a percentage"));
    // The unit alone explains "120,000" yen, "812.450" dinars and "150 SAP", unless the rest of the file contradicts it.
    const bool unexplained = !number.size.fault.empty() || (number.size.is_open() && m_file.answers.decimal == Readings::Decimal::unsaid);
    auto typed = unexplained ? base::typed_change(number.written, unit) : base::Error{};
    if (typed && (!number.size.fault.empty() || m_marks.shown() == Readings::Decimal::unsaid)) return typed;
    const auto text = plain(number, unit, unit.minor_digits());
    auto read = text ? base::exact_amount(*base::parse_decimal(*text), unit) : text.error();
    return typed && read && *typed != *read ? ask(number) : read;
}

}  // namespace indoubt::workload
