// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/row_widths.h"

#include <algorithm>

#include "base/written_amount.h"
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

RowWidths::RowWidths(const std::vector<std::string>& header, std::vector<std::size_t> numbers, char separator)
    : m_width(header.size()), m_named(header.size()), m_numbers(std::move(numbers)), m_separator(separator) {
    while (m_named > 0 && header[m_named - 1].empty()) --m_named;
}

base::Result<> RowWidths::add(const CsvRow& row, std::size_t fields) {
    if (fields < m_named) {
        m_short.add(row.line);
        return base::Ok{};
    }
    if (fields <= m_width)  // Under the unnamed end of the header, as in a sheet, only cells with a value count.
        while (fields > m_named && collapse(row.fields[fields - 1]).empty()) --fields;
    Rows& rows = m_rows[fields];
    rows.lines.add(row.line);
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
            m_grouped.add(row.line);
        }
        split = split || !as_thousands.empty() || (is_read && !as_decimals.empty() && next.size() <= 3);
        if (rows.displaced_line == 0) rows.displaced_line = row.line;
        rows.between_numbers = rows.between_numbers || is_read;
    }
    rows.splits += split ? 1 : 0;
    return base::Ok{};
}

base::Result<> RowWidths::finish(std::vector<Text>& warnings) const {
    // Some programs end every row with a separator, so the most common width counts, and not that of the header.
    const auto usual = std::ranges::max_element(m_rows, {}, [](const auto& entry) { return entry.second.lines.size(); });
    for (const auto& [fields, rows] : m_rows) {
        const bool irregular = fields != usual->first;
        // A number after an amount is no evidence if every row has one there, such as an invoice number.
        const bool displaced = irregular ? rows.splits != 0 || rows.between_numbers || m_text_follows : rows.splits == rows.lines.size();
        if (fields > m_width && rows.displaced_line != 0 && displaced)
            return error_at(rows.displaced_line, msg("%1; quote a number that contains the separator, or remove the surplus cell",
                                                     field_counts(fields, m_width)));
        if (irregular)
            warnings.push_back(msg("%1: the number of fields is %2, but other rows have %3; check that no cell is shifted",
                                   rows.lines.text(), fields, usual->first));
    }
    if (m_unquoted && m_text_follows) return *m_unquoted;
    if (m_short.size() != 0)
        warnings.push_back(msg("%1: there are fewer fields than in the header, so the last columns are read as empty", m_short.text()));
    if (m_grouped.size() != 0 && (m_short.size() != 0 || m_text_follows))
        warnings.push_back(msg("%1: two cells look like one number with a thousands separator; if they are, quote it", m_grouped.text()));
    return base::Ok{};
}

}  // namespace indoubt::workload
