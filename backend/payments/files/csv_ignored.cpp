// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_ignored.h"

#include <fmt/format.h>

#include <algorithm>

#include "payments/files/column_map.h"
#include "payments/files/csv_dates.h"
#include "payments/files/csv_footers.h"
#include "payments/files/csv_marks.h"
#include "payments/files/letters.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

using Doubt = IgnoredPart::Doubt;
constexpr std::size_t answer_bytes_max = 1000, status_bytes_max = 40;
constexpr const char *any_date = "(a date)", *past_date = "(a past date)";

// Next month's title differs in its dates and numbers. In a unit, the numbers count.
std::string title_pattern(const std::string& title) {
    std::string text = folded(title);
    if (unit_in_title(title) != Doubt::unit)
        std::ranges::replace_if(
            text, [](char c) { return c >= '0' && c <= '9'; }, ' ');
    return without_months(collapse(text));
}

// In hundredths, which is exact enough to compare sizes.
std::int64_t rough_size(const std::string& decimal) {
    constexpr std::size_t digits_max = 16;
    const std::size_t point = std::min(decimal.find('.'), decimal.size());
    if (decimal.empty() || point > digits_max) return -1;
    return std::stoll(decimal.substr(0, point) + (decimal.substr(std::min(point + 1, decimal.size())) + "00").substr(0, 2));
}

}  // namespace

IgnoredSurvey::IgnoredSurvey(const CsvHeader& header, const Readings& readings, bool knows_all_headings)
    : m_header(header), m_readings(readings), m_unanswered(header), m_gross(names_gross_amount(header.name_of(amount))) {
    for (const CsvRow& title : header.titles) add_title(title);
    for (std::size_t at = 0; at < header.written.size(); ++at) {
        const auto has = [at](const auto& places) { return std::ranges::count(places, at) > 0; };
        const ColumnName name = column_named(header.written[at]);
        const bool guessed = !has(header.mapped) && !name.own;
        // "Payment date" may say when a row was paid, and "Pay Y/N" is read as a payment number.
        const bool date_of_payment = guessed && has(header.at[execution_date]) && name.rank == 3 && !has(header.done);
        const bool flag = guessed && has(header.at[end_to_end_id]) && status_kind(header.written[at]) == StatusKind::approval;
        const bool answered = std::ranges::any_of(readings.answers.values, [&](const LayoutAnswers::Value& one) {
            return comparable_name(one.column) == comparable_name(header.written[at]);
        });
        const bool is_unread = header.time != at && std::ranges::none_of(header.at, has);
        if (date_of_payment || flag || answered || is_unread) add_column(at, date_of_payment);
        const bool is_known = knows_all_headings || name.understood || has(header.types) || has(header.done) ||
                              status_kind(header.written[at]) != StatusKind::none || is_descriptive_heading(header.written[at]);
        if (is_unread && !is_known && !m_columns.back().part.covered) m_columns.back().values.emplace();
    }
}

void IgnoredSurvey::add_column(std::size_t at, bool date_of_payment) {
    const std::string& written = m_header.written[at];
    Column column{at,
                  {written.empty() ? "#" + std::to_string(at + 1) : fitted(written, answer_bytes_max)},
                  status_kind(written),
                  names_net_amount(written),
                  date_of_payment,
                  names_vat(written)};
    const std::string name = comparable_name(column.part.name);
    for (const LayoutAnswers::Value& answer : m_readings.answers.values)
        if (comparable_name(answer.column) == name) column.answers[comparable_name(answer.text)] = answer.pay;
    if (std::ranges::count(m_header.types, at) + std::ranges::count(m_header.done, at) > 0)
        column.kind = StatusKind::none;  // csv_marks.h reads it.
    column.part.decides = !column.answers.empty() || column.kind != StatusKind::none;
    column.overridden = !column.answers.empty() || std::ranges::count(m_header.mapped, at) > 0 ||
                        std::ranges::count(m_readings.answers.ignored, name, comparable_name) > 0;
    if (column.overridden) std::erase(m_unanswered.rival_amounts, at);
    column.part.covered = column.overridden || std::ranges::count(m_readings.answers.harmless, name, comparable_name) > 0;
    if (!column.answers.empty())
        for (auto* places : {&m_unanswered.unused, &m_unanswered.types, &m_unanswered.done}) std::erase(*places, at);
    m_columns.push_back(std::move(column));
}

void IgnoredSurvey::add_title(const CsvRow& row) {
    std::string text;
    for (const std::string& field : row.fields) (text += field) += ' ';
    IgnoredPart title{tidy(fitted(tidy(text), answer_bytes_max)), true};
    const std::string pattern = title_pattern(title.name);
    if (folded(text).empty() || !m_title_patterns.insert(pattern).second) return;
    title.doubt = unit_in_title(text);
    if (title.doubt != Doubt::none)
        title.evidence = at_line(row.line, msg("\"%1\" gives the amounts another unit", fitted(title.name, 100)));
    if (title.doubt == Doubt::none && marks_all_rows(text)) {
        title.doubt = Doubt::status;
        title.evidence = at_line(row.line, msg("\"%1\" indicates that this list is not to be paid", fitted(title.name, 100)));
    }
    const auto is_later = [this](const DateReadings& date) { return std::max(date.either(), date.other()) > m_readings.today; };
    const bool is_paid_today = !m_readings.today.empty() && !m_header.has(execution_date) && m_header.execution_date.text.empty();
    if (title.doubt == Doubt::none && is_paid_today && std::ranges::any_of(single_dates_in(text), is_later)) {
        title.doubt = Doubt::status;
        title.evidence = at_line(row.line, msg("\"%1\" names a later date, but the rows would be paid today; to schedule them, add the "
                                               "column execution_date",
                                               fitted(title.name, 100)));
    }
    title.covered = (title.doubt == Doubt::minor_unit && m_readings.minor_units) ||
                    std::ranges::any_of(m_readings.answers.ignored, [&](const std::string& one) {
                        return title_pattern(one) == pattern && unit_in_title(one) == unit_in_title(title.name);
                    });
    m_titles.push_back(std::move(title));
}

std::string IgnoredSurvey::value_of(const Column& column, const std::string& cell) const {
    std::string text = tidy(fitted(cell, answer_bytes_max));
    // A spreadsheet's number of a day could also be a code or an amount.
    const bool number = text.find_first_not_of("0123456789.,") == text.npos && std::ranges::count(text, '.') < 2;
    if (text.find_first_of("0123456789") == text.npos || (number && !column.date_of_payment)) return text;
    const DateReadings date = read_date(text);
    if (date.either().empty()) return text;
    const std::string& chosen = m_readings.dates == Readings::Dates::unsaid ? date.either() : date.in(m_readings.dates);
    return column.date_of_payment && chosen < m_readings.today ? past_date : any_date;
}

// An invoice is paid with its VAT, so its net amount is no rival.
bool IgnoredSurvey::differs_by_tax(const CsvRow& row, std::int64_t difference) const {
    return difference > 0 && std::ranges::any_of(m_columns, [&](const Column& other) {
               return other.vat && rough_size(read_amount(row.fields[other.at], false).either()) == difference;
           });
}

void IgnoredSurvey::look_for_evidence(Column& column, const CsvRow& row, const AmountReadings& to_pay) const {
    const std::string cell = tidy(row.fields[column.at]), &name = column.part.name;
    const bool mapped_amount = std::ranges::count(m_header.mapped, m_header.at[amount].front()) > 0;
    const bool may_be_amount = !column.date_of_payment && (column.net || m_gross || column.kind == StatusKind::approval);
    const AmountReadings other = may_be_amount ? read_amount(cell, m_header.chinese) : AmountReadings{};
    bool same_amount = false, smaller = false;
    for (const auto reading : {&AmountReadings::point, &AmountReadings::comma}) {
        const std::int64_t ours = rough_size(to_pay.*reading), theirs = rough_size(other.*reading);
        same_amount = same_amount || (ours > 0 && theirs == ours) || (theirs > 0 && differs_by_tax(row, ours - theirs));
        smaller = smaller || (theirs < ours && 2 * theirs > ours);
    }
    if (same_amount) return;
    const bool repeats_currency = m_header.has(currency) && cell == tidy(row.fields[m_header.at[currency].front()]);
    if (column.values && !repeats_currency) column.values->add(cell, row.line);
    if (column.other_amount.empty() && !mapped_amount && !other.either().empty() && ((column.net && cell != "1") || (m_gross && smaller)))
        column.other_amount = at_line(row.line, msg("\"%1\" is %2, but \"%3\" is %4 and may be the amount to pay", m_header.name_of(amount),
                                                    collapse(row.fields[m_header.at[amount].front()]), name, cell));
    if (cell.size() <= status_bytes_max && (column.kind != StatusKind::none || cell.find_first_of("0123456789") == cell.npos)) {
        column.has_status_value = column.has_status_value || is_status_value(cell);
        column.has_approval = column.has_approval || is_approval(cell);
        if (cell.empty() && column.blank_line == 0) column.blank_line = row.line;
        if (column.unit.empty() && !m_readings.minor_units && is_unit(cell))
            column.unit = at_line(row.line, msg("\"%1\" gives the amounts another unit", cell));
    }
    if (!column.not_payable.empty() || (column.date_of_payment ? value_of(column, cell) != past_date : means_pay(column.kind, cell)))
        return;
    column.not_payable =
        at_line(row.line, column.date_of_payment
                              ? msg("\"%1\" is %2 while other rows have no date, so this row may have been paid", name, cell)
                              : msg("\"%1\" is \"%2\", which is not known to mean that the row is to be paid", name, fitted(cell, 60)));
}

Text IgnoredSurvey::add_row(const CsvRow& row, const AmountReadings& to_pay, bool withheld) {
    Text skipped;
    for (Column& column : m_columns) {
        IgnoredPart& part = column.part;
        const std::string value = value_of(column, row.fields[column.at]), key = comparable_name(value);
        const auto answer = column.answers.find(key);
        const auto pay = answer == column.answers.end() ? std::nullopt : std::optional(answer->second);
        if (!column.listed.contains(key) && (pay.has_value() || column.unanswered++ < listed_values_max)) {
            column.listed.emplace(key, part.values.size());
            part.values.push_back({value, 0, pay});
        }
        if (const auto listed = column.listed.find(key); listed != column.listed.end())
            ++part.values[listed->second].rows;
        else
            part.more_values = true;
        if (column.answers.empty() || pay.value_or(false)) continue;
        skipped = msg("\"%1\" is \"%2\", which the mapping does not pay", part.name, fitted(value, 60));
        if (!pay.has_value() && std::exchange(part.covered, false))
            column.not_payable = at_line(row.line, msg("\"%1\" has the new value \"%2\"", part.name, fitted(value, 60)));
    }
    for (Column& column : m_columns)
        if (!withheld && skipped.empty() && !column.overridden) look_for_evidence(column, row, to_pay);
    return skipped;
}

std::string IgnoredSurvey::layout() const {
    std::set<std::string> names;
    for (const std::string& name : m_header.written)
        if (!name.empty() && (m_header.absent || !name.starts_with('#'))) names.insert(comparable_name(name));
    for (const IgnoredPart& title : m_titles)
        if (title.doubt != Doubt::none) names.insert(title_pattern(title.name));
    base::Hasher layout;
    for (const std::string& name : names) layout.add(name);
    if (m_header.absent) layout.add(m_header.at[amount].front()).add(m_header.at[creditor_account].front());
    return fmt::format("{:016x}", layout.value());
}

void IgnoredSurvey::finish(PaymentFile& file) {
    file.layout = layout();
    file.ignored = std::move(m_titles);
    for (Column& column : m_columns) {
        IgnoredPart& part = column.part;
        const bool has_blanks = column.listed.contains("");
        if (column.answers.empty()) {
            if (column.date_of_payment && (!has_blanks || column.not_payable.empty())) continue;
            if (part.name.starts_with('#') && has_blanks && part.values.size() == 1) continue;  // It has neither a name nor a value.
        }
        if (m_header.written[column.at].empty() && column.answers.empty()) file.remarks.push_back(msg("ignored column: %1", part.name));
        part.decides = part.decides || column.has_status_value || column.date_of_payment;
        if (column.not_payable.empty() && column.has_approval && column.blank_line != 0)
            column.not_payable = at_line(column.blank_line, msg("\"%1\" is empty, while other rows are approved", part.name));
        if (!column.other_amount.empty())
            std::tie(part.doubt, part.evidence) = std::pair(Doubt::amount, column.other_amount);
        else if (part.decides && !column.not_payable.empty())
            std::tie(part.doubt, part.evidence) = std::pair(Doubt::status, column.not_payable);
        else if (!column.unit.empty())
            std::tie(part.doubt, part.evidence) = std::pair(Doubt::unit, column.unit);
        else if (const Text evidence = column.values ? column.values->doubt(part.name) : Text(); !evidence.empty())
            std::tie(part.doubt, part.evidence) = std::pair(Doubt::values, evidence);
        part.covered = part.covered && part.doubt == Doubt::none;
        file.ignored.push_back(std::move(part));
    }
}

}  // namespace indoubt::workload
