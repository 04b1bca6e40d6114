// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/row_widths.h"

#include <algorithm>
#include <ranges>

#include "base/written_amount.h"
#include "payments/files/csv_dates.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

base::DecimalReadings unsigned_readings(std::string_view cell) {
    return base::decimal_readings(cell.substr(cell.starts_with('-') ? 1 : 0));
}

}  // namespace

void LineList::add(std::size_t line) {
    constexpr std::size_t shown = 20;
    if (++m_size <= shown + 1) m_text += (m_size == 1 ? "" : ", ") + (m_size <= shown ? std::to_string(line) : "...");
}

Text LineList::text() const { return m_size == 1 ? msg("line %1", m_text) : msg("lines %1", m_text); }

Text field_counts(std::size_t fields, std::size_t header) {
    return fields == 1 ? msg("has %1 field, the header has %2", fields, header) : msg("has %1 fields, the header has %2", fields, header);
}

RowWidths::RowWidths(const std::vector<std::string>& header, std::vector<std::size_t> numbers, char separator,
                     std::optional<std::size_t> date)
    : m_width(header.size()), m_named(header.size()), m_numbers(std::move(numbers)), m_separator(separator), m_date(date) {
    while (m_named > 0 && header[m_named - 1].empty()) --m_named;
}

// An unquoted 1,250 or 12,50 is two cells. If the row also lacks an empty last cell, it is as wide as the header.
void RowWidths::look_for_split(const CsvRow& row, std::size_t at) {
    if (m_separator != ',' || at + 1 == m_width) return;
    Neighbour& neighbour = m_neighbours[at];
    const std::string cell = collapse(row.fields[at]), next = collapse(row.fields[at + 1]), joined = cell + "," + next;
    if (const auto [point, comma] = unsigned_readings(next); point.empty() && comma.empty()) {
        neighbour.has_text = true;
        return;
    }
    const bool may_be_one = !cell.empty() && !row.is_quoted(at) && !row.is_quoted(at + 1) && !row.fields[at + 1].starts_with(' ');
    const auto [as_thousands, as_decimals] = unsigned_readings(may_be_one ? joined : "");
    // A quantity is whole, so a price such as 120.50 does not continue it.
    const bool is_read = std::ranges::contains(m_numbers, at + 1);
    if (is_read ? !as_thousands.empty() && !next.contains('.') : !as_thousands.empty() || (!as_decimals.empty() && next.size() == 2)) {
        neighbour.joined.emplace_back(row.line, joined);
        return;
    }
    if (!is_read && !as_decimals.empty() && next.size() == 1) neighbour.with_one_decimal.emplace_back(row.line, joined);
    neighbour.widths.insert(next.size());
}

void RowWidths::look_for_moved_date(const CsvRow& row, std::size_t fields) {
    const bool has_date = m_date && !collapse(row.fields[*m_date]).empty();
    if (!m_date || (has_date && m_dates_beside)) return;
    const auto is_date = [&](std::size_t at) {
        if (at >= m_width) return false;
        const std::string& cell = row.fields[at];
        const bool is_number = cell.find_first_not_of("0123456789., ") == std::string::npos && std::ranges::count(cell, '.') < 2;
        return !is_number && !read_date(cell).either().empty();
    };
    const std::array beside{is_date(*m_date - 1), is_date(*m_date + 1)};
    if (has_date)
        m_dates_beside = beside;
    else if (const std::size_t side = fields < m_named ? 0 : 1; beside.at(side))
        m_moved_dates.push_back({row.line, fields, side});
}

std::map<std::size_t, Text> RowWidths::shifted_lines(std::size_t usual_width) const {
    std::map<std::size_t, Text> lines;
    const auto add = [&lines](auto&& numbers) {
        for (const auto& [line, number] : numbers)
            lines.emplace(line, msg("two cells look like the one number %1; quote it, or quote both cells", number));
    };
    for (const auto& [at, neighbour] : m_neighbours) {
        // Where both columns are read, a split would leave the row one cell short.
        const bool is_read = std::ranges::contains(m_numbers, at + 1);
        const auto is_unusual = [&](const auto& one) { return !neighbour.widths.contains(one.second.size() - one.second.rfind(',') - 1); };
        if (is_read ? m_short.size() != 0 : neighbour.has_text) add(neighbour.joined);
        if (!is_read) add(neighbour.joined | std::views::filter(is_unusual));
        if (neighbour.has_text || m_count == 1) add(neighbour.with_one_decimal);
    }
    for (const auto& [line, fields, side] : m_moved_dates)
        if ((fields < m_named || fields > usual_width) && !(m_dates_beside && m_dates_beside->at(side)))
            lines.emplace(line, msg("%1, and its date is in the wrong column", field_counts(fields, m_width)));
    return lines;
}

base::Result<> RowWidths::add(const CsvRow& row, std::size_t fields) {
    ++m_count;
    for (const std::size_t at : m_numbers) look_for_split(row, at);
    look_for_moved_date(row, fields);
    if (fields < m_named) {
        m_short.add(row.line);
        return base::Ok{};
    }
    if (fields <= m_width)  // Under the unnamed end of the header, as in a sheet, only cells with a value count.
        while (fields > m_named && collapse(row.fields[fields - 1]).empty()) --fields;
    Rows& rows = m_rows[fields];
    rows.lines.add(row.line);
    if (rows.first_line == 0) rows.first_line = row.line;
    bool split = false;
    for (const std::size_t at : m_numbers) {
        if (at + 1 == m_width) continue;
        const std::string cell = collapse(row.fields[at]), next = collapse(row.fields[at + 1]);
        const bool is_read = std::ranges::contains(m_numbers, at + 1);
        if (const auto [point, comma] = unsigned_readings(next); point.empty() && comma.empty()) {
            m_text_follows = m_text_follows || !is_read;
            continue;
        }
        const auto [as_thousands, as_decimals] = unsigned_readings(m_separator == ',' && !cell.empty() ? cell + "," + next : "");
        const auto unquoted = [&] {
            return error_at(row.line, msg("the number %1 contains a comma and must be quoted", cell + "," + next));
        };
        if (!as_thousands.empty()) {
            if (is_read && next.starts_with('0')) return unquoted();
            if (!is_read && !m_unquoted && (next.starts_with("000") || next.contains('.'))) m_unquoted = unquoted();
        }
        split = split || !as_thousands.empty() || (is_read && !as_decimals.empty() && next.size() <= 3);
        if (rows.displaced_line == 0) rows.displaced_line = row.line;
        rows.between_numbers = rows.between_numbers || is_read;
    }
    rows.splits += split ? 1 : 0;
    return base::Ok{};
}

base::Result<std::map<std::size_t, Text>> RowWidths::finish(std::vector<Text>& notes, bool has_optional_numbers) const {
    // Some programs end every row with a separator, so the most common width counts, and not that of the header.
    const auto usual = std::ranges::max_element(m_rows, {}, [](const auto& entry) { return entry.second.lines.size(); });
    auto shifted = shifted_lines(usual == m_rows.end() ? m_width : usual->first);
    for (const auto& [fields, rows] : m_rows) {
        const bool irregular = fields != usual->first;
        // A number after an amount is no evidence if every row has one there, such as an invoice number.
        const bool displaced = irregular ? rows.splits != 0 || rows.between_numbers || m_text_follows : rows.splits == rows.lines.size();
        if (fields > m_width && rows.displaced_line != 0 && displaced)
            return error_at(rows.displaced_line, msg("%1; quote a number that contains the separator, or remove the surplus cell",
                                                     field_counts(fields, m_width)));
        if (has_optional_numbers && fields > usual->first)
            shifted.emplace(rows.first_line, msg("it has %1 fields, but other rows have %2", fields, usual->first));
        else if (irregular)
            notes.push_back(msg("%1: the number of fields is %2, but other rows have %3", rows.lines.text(), fields, usual->first));
    }
    if (m_unquoted && m_text_follows) return *m_unquoted;
    if (m_short.size() != 0)
        notes.push_back(msg("%1: there are fewer fields than in the header, so the last columns are read as empty", m_short.text()));
    return shifted;
}

}  // namespace indoubt::workload
