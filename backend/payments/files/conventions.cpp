// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/conventions.h"

#include <algorithm>

#include "payments/files/text.h"

namespace indoubt::workload {

void DecimalMarks::add(const AmountReadings& number, std::size_t line) {
    if (number.point.empty() == number.comma.empty()) return;
    std::size_t& first = number.comma.empty() ? m_point_line : m_comma_line;
    if (first == 0) first = line;
}

Readings::Decimal DecimalMarks::shown() const {
    using enum Readings::Decimal;
    return (m_point_line != 0) == has_comma() ? unsaid : has_comma() ? comma : point;
}

Text DecimalMarks::conflict() const {
    if (m_point_line == 0 || m_comma_line == 0) return {};
    return msg("line %1 has a decimal point, but line %2 has a decimal comma", m_point_line, m_comma_line);
}

void DateOrders::add(const DateReadings& date) {
    std::erase_if(m_fitting, [&date](Readings::Dates order) { return !date.either().empty() && date.in(order).empty(); });
}

std::string DateOrders::day_of(const DateReadings& date, std::initializer_list<Readings::Dates> stated, const std::string& today) const {
    for (const Readings::Dates order : stated)
        if (order != Readings::Dates::unsaid && !date.in(order).empty()) return date.in(order);
    if (m_fitting.size() == 1 && !date.in(m_fitting.front()).empty()) return date.in(m_fitting.front());
    return without_distant_year(date, today).is_open() ? std::string() : date.either();
}

Question date_question(const std::string& column, const std::string& written, const DateReadings& date) {
    using enum Readings::Dates;
    const auto order_of = [&date](const std::string& day) {
        return day == date.day_first ? day_first : day == date.month_first ? month_first : year_first;
    };
    return {Question::About::dates, column, written, date.either(), date.other(), order_of(date.either()), order_of(date.other())};
}

}  // namespace indoubt::workload
