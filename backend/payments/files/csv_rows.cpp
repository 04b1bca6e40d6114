// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_rows.h"

#include <algorithm>

#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

constexpr std::size_t fields_most = 10'000;  // bounds the memory that a malformed file can use

}  // namespace

bool is_empty(const CsvRow& row) {
    return std::all_of(row.fields.begin(), row.fields.end(),
                       [](const std::string& field) { return field.find_first_not_of(" \t\r\n-=_+:") == field.npos; });
}

CsvRow CsvRows::next_of_sheet() {
    const workbook::Row& source = m_sheet->rows[m_at];
    CsvRow row{m_line, std::vector<std::string>(m_sheet->width)};
    m_line = source.number;
    if (row.line < source.number) return row;
    row.source = &source;
    for (const workbook::Cell& cell : m_sheet->cells_of(source)) row.fields[cell.column] = m_sheet->text(cell);
    ++m_at;
    ++m_line;
    return row;
}

base::Result<CsvRow> CsvRows::next() {
    if (m_sheet) return next_of_sheet();
    CsvRow row{m_line, {}};
    const char stops[] = {m_separator, '\n', '\r'};
    const auto skip_blanks = [this] { return std::min(m_text.find_first_not_of(' ', m_at), m_text.size()); };
    bool quoted = false;
    for (;;) {
        std::string field;
        const std::string_view rest = m_text.substr(skip_blanks());
        quoted = rest.starts_with('"') || rest.starts_with("=\"");
        if (quoted) {
            m_at = m_text.size() - rest.size() + (rest.front() == '=' ? 1 : 0);
            if (auto read = read_quoted(field); !read) return read.error();
            m_at = skip_blanks();
            if (!done() && !at_line_end() && m_text[m_at] != m_separator)
                return error_at(m_line, msg("unexpected text after a closing quote"));
        } else {
            const std::size_t end = std::min(m_text.find_first_of(std::string_view(stops, sizeof stops), m_at), m_text.size());
            field = m_text.substr(m_at, end - m_at);
            m_at = end;
        }
        row.quoted |= std::uint64_t{quoted} << (row.fields.size() % 64);
        row.fields.push_back(std::move(field));
        if (done() || m_text[m_at] != m_separator) break;
        if (row.fields.size() == fields_most) return error_at(row.line, msg("has more than %1 fields", fields_most));
        ++m_at;
    }
    take_line_end();
    if (quoted && row.fields.size() == 1) read_again(row);
    return row;
}

void CsvRows::take_line_end() {
    if (done()) return;
    m_at += m_text.substr(m_at).starts_with("\r\n") ? 2 : 1;
    ++m_line;
}

base::Result<> CsvRows::read_quoted(std::string& field) {
    const std::size_t opened = m_line;
    for (++m_at; !done(); ++m_at) {
        const char c = m_text[m_at];
        const char behind = m_at + 1 < m_text.size() ? m_text[m_at + 1] : '\0';
        if (c == '"' && behind == '"') {
            field += '"', ++m_at;
        } else if (c == '"') {
            ++m_at;
            return base::Ok{};
        } else {
            m_line += c == '\n' || (c == '\r' && behind != '\n');
            field += c;
        }
    }
    return error_at(opened, msg("unterminated quoted field"));
}

void CsvRows::read_again(CsvRow& row) const {
    if (row.fields[0].find(m_separator) == std::string::npos) return;
    CsvRows inner(row.fields[0], m_separator, row.line);
    auto again = inner.next();
    if (again && inner.done()) row = std::move(*again);
}

}  // namespace indoubt::workload
