// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/plain_table.h"

#include <algorithm>

#include "base/bounded_read.h"
#include "base/decimal.h"
#include "base/plain_text.h"
#include "base/shell_command.h"
#include "base/spelling.h"
#include "payments/files/column_map.h"
#include "payments/files/csv_evidence.h"
#include "payments/files/csv_footers.h"
#include "payments/files/currency_words.h"
#include "payments/files/execution_time.h"
#include "payments/files/further_cells.h"
#include "payments/files/letters.h"
#include "payments/files/row_widths.h"
#include "payments/files/sheet_choice.h"
#include "payments/files/table_numbers.h"
#include "payments/files/table_source.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

using Need = TableColumn::Need;

bool has_field(const TableFormat& format, const std::string& field) {
    return std::ranges::contains(format.columns, field, &TableColumn::name);
}

// The position of the column in the header, or the header's width.
std::size_t position_of(const MappedColumn& mapped, const CsvRow& header) {
    if (mapped.position != 0) return std::min(mapped.position - 1, header.fields.size());
    return static_cast<std::size_t>(std::ranges::find(header.fields, comparable_name(mapped.name), comparable_name) -
                                    header.fields.begin());
}

std::vector<std::string> column_keys(const CsvRow& header, const TableFormat& format, const TableAnswers& answers) {
    std::vector<std::string> keys;
    for (const std::string& field : header.fields)
        std::ranges::replace_if(
            keys.emplace_back(base::spelled(base::plain_text(field))), [](char c) { return c == ' ' || c == '-'; }, '_');
    std::vector<std::string> chosen(keys.size());
    for (const MappedColumn& mapped : answers.columns) {
        const std::size_t at = position_of(mapped, header);
        if (at == keys.size() || (mapped.field != ignored_field && !has_field(format, mapped.field))) continue;
        std::ranges::replace(keys, mapped.field, "");
        chosen[at] = mapped.field;
    }
    for (std::size_t at = 0; at < keys.size(); ++at)
        if (!chosen[at].empty()) keys[at] = chosen[at];
    return keys;
}

Result<> check_mapping(const CsvRow& header, const TableFormat& format, const TableAnswers& answers) {
    if (format.shares_mapping) return base::Ok{};
    for (const MappedColumn& mapped : answers.columns) {
        if (mapped.field != ignored_field && !has_field(format, mapped.field))
            return base::invalid_argument(
                msg("unknown field \"%1\"; the fields are %2", fitted(mapped.field, 60),
                    base::join(format.columns, ", ", [](const TableColumn& one) { return std::string(one.name); })));
        if (position_of(mapped, header) == header.fields.size())
            return error_at(header.line, msg("the mapping names the column \"%1\", which the file does not have",
                                             mapped.position != 0 ? std::to_string(mapped.position) : fitted(mapped.name, 60)));
    }
    return base::Ok{};
}

HeaderSearch search_format(TableSource source, const TableFormat& format, const TableAnswers& answers) {
    return search_header(source, [&](const CsvRow& row) {
        const auto keys = column_keys(row, format, answers);
        HeaderFit fit{true, 0};
        for (const TableColumn& column : format.columns) {
            const bool named = std::ranges::contains(keys, column.name);
            fit.known += named ? 1 : 0;
            fit.whole = fit.whole && (named || column.need == Need::none);
        }
        return fit;
    });
}

// The position of each column of the format. For an absent one, it is the width of the header.
Result<std::vector<std::size_t>> column_positions(const HeaderSearch& found, const TableFormat& format, TableFile& file) {
    if (!found.whole && found.broken) return *found.broken;
    const CsvRow header = found.header.value_or(found.first.value_or(CsvRow{1, {}}));
    if (auto fits = check_mapping(header, format, file.answers); !fits) return fits.error();
    const auto keys = column_keys(header, format, file.answers);
    std::string required;
    for (const TableColumn& column : format.columns)
        if (column.need != Need::none) (required += required.empty() ? "" : ", ") += column.name;
    std::vector<std::size_t> positions;
    for (const TableColumn& column : format.columns) {
        const auto count = std::ranges::count(keys, column.name);
        const bool is_missing = count == 0 && column.need != Need::none;
        for (std::size_t at = 0; is_missing && at < keys.size(); ++at)
            if (const std::string name = tidy(header.fields[at]); !name.empty() && !has_field(format, keys[at]))
                offer_mapping(file, name, column.name, base::command_text("--map COLUMN={}", column.name));
        if (count > 1 || is_missing)
            return error_at(header.line, msg("the header must have one column \"%1\"; the required columns are %2", column.name, required));
        positions.push_back(static_cast<std::size_t>(std::ranges::find(keys, column.name) - keys.begin()));
    }
    return positions;
}

// Whether a time may be written like "18.12.2026 09:15". A number or an ISO 8601 time is left as it is.
bool may_be_local_time(std::string_view text) {
    const std::size_t digits = text.find_first_not_of("0123456789");
    if (digits == text.npos || (digits == 4 && text[digits] == '-')) return false;
    return text.find_first_not_of("0123456789", digits + 1) != text.npos;
}

// It reads the rows twice, because the last one can show how the first is meant. Only one row is in memory at a time.
class PlainTableReader final : public TableRow {
  public:
    PlainTableReader(TableFile& file, const TableFormat& format, const HeaderSearch& found, std::vector<std::size_t> positions)
        : m_file(file), m_format(format), m_found(found), m_positions(std::move(positions)), m_numbers(file), m_further(format, file) {
        for (const std::string& field : found.header->fields) m_names.push_back(base::plain_text(field));
        m_named = m_names.size();
        while (m_names[m_named - 1].empty()) --m_named;
        m_roles.resize(m_names.size());
        for (std::size_t i = 0; i < m_positions.size(); ++i)
            if (is_present(i)) m_roles[m_positions[i]] = format.columns[i].role;
        if (found.rows->sheet()) m_sheet_cells.emplace(*found.rows->sheet(), m_roles);
    }

    Result<> read(const TakeRow& take) {
        if (auto checked = check_titles(); !checked) return checked;
        if (auto surveyed = survey(); !surveyed) return surveyed;
        return each_row([&](const CsvRow&, std::size_t) {
            auto done = settle_dates();
            if (done) done = take(*this);
            return done ? done : error_at(m_line, done.error().message);
        });
    }

    std::size_t line() const override { return m_line; }
    bool has_column(std::string_view column) const override { return is_present(index_of(column)); }
    const std::string& text(std::string_view column) const override { return cell(column).written; }
    Result<std::string> quantity(std::string_view column, int decimals) override {
        return in_column(column, m_numbers.quantity(cell(column), decimals));
    }
    Result<std::string> price(std::string_view column, base::Currency unit) override {
        const auto agrees = m_further.check_currency(unit);
        return agrees ? in_column(column, m_numbers.price(cell(column), unit)) : agrees.error();
    }
    Result<base::Amount> amount(std::string_view column, base::Currency unit) override {
        const auto agrees = m_further.check_currency(unit);
        return agrees ? in_column(column, m_numbers.amount(cell(column), unit)) : agrees.error();
    }

  private:
    template <class T>
    static Result<T> in_column(std::string_view column, Result<T> result) {
        if (!result) return base::invalid_argument(msg("%1: %2", column, result.error().message));
        return result;
    }
    std::size_t index_of(std::string_view column) const {
        return static_cast<std::size_t>(std::ranges::find(m_format.columns, column, &TableColumn::name) - m_format.columns.begin());
    }
    const TableNumber& cell(std::string_view column) const { return m_cells.at(index_of(column)); }
    bool is_present(std::size_t index) const { return m_positions.at(index) < m_names.size(); }

    bool is_like_a_row(const CsvRow& title) const {
        for (std::size_t i = 0; i < m_positions.size(); ++i) {
            const TableColumn& column = m_format.columns[i];
            if (column.need != Need::value) continue;
            const std::string value = m_positions[i] < title.fields.size() ? base::plain_text(title.fields[m_positions[i]]) : "";
            if (value.empty() || (is_numeric(column.role) && !read_table_number(value).size.fault.empty())) return false;
        }
        return true;
    }

    Result<> check_titles() {
        const auto is_by_position = [&](const TableColumn& column) {
            return column.need == Need::none || std::ranges::any_of(m_file.answers.columns, [&](const MappedColumn& one) {
                       return one.field == column.name && one.position != 0;
                   });
        };
        if (std::ranges::all_of(m_format.columns, is_by_position) && is_like_a_row(*m_found.header))
            return error_at(m_found.header->line, msg("the table has no header; add a line that names its columns, and map them by name"));
        if (m_sheet_cells)
            if (auto checked = m_sheet_cells->check_titles(m_found.header->line); !checked) return checked;
        for (const CsvRow& title : m_found.above)
            if (!is_empty(title))
                if (auto added = m_further.add_title(title, is_like_a_row(title)); !added) return added;
        return base::Ok{};
    }

    Result<> prepare_sheet_row(CsvRow& row) const {
        if (row.source->hidden) return error_at(row.line, msg("the row is hidden or filtered out; show it or delete it"));
        if (const workbook::Cell* struck = m_sheet_cells->struck_through(row))
            return error_at(row.line, msg("cell %1 is struck through; remove that format or delete the row",
                                          workbook::cell_name(struck->column, row.line)));
        for (const workbook::Cell& one : m_found.rows->sheet()->cells_of(*row.source))
            if (auto prepared = m_sheet_cells->prepare_cell(one, row); !prepared) return prepared;
        return m_sheet_cells->fill_merged(row);
    }

    TableNumber number_in(const CsvRow& row, std::size_t at) const {
        TableNumber number = read_table_number(base::plain_text(row.fields[at]));
        const workbook::Cell* stored = row.source ? m_found.rows->sheet()->find(*row.source, at) : nullptr;
        if (!stored || stored->kind != workbook::Cell::Kind::number) return number;
        // The format 0.000"%" only adds the sign.
        if (base::plain_text(stored->style->format.unit) == "%") {
            const std::string size = number.written.substr(number.negative ? 1 : 0);
            return {number.written + '%', {size, size, {}, {}}, number.negative, true};
        }
        number.size = m_sheet_cells->amount_of(*stored, false, true);
        std::erase(number.size.point, '-');
        // The sheet stores 99.5% as 0.995.
        const auto fraction = base::parse_decimal(number.size.point);
        number.percent = fraction && stored->style->format.kind == workbook::NumberFormat::Kind::percent;
        if (number.percent) number.size.point = base::exact_text({fraction->digits * 100, fraction->scale});
        number.size.comma = number.size.point;
        return number;
    }

    // `visit` gets the row in the width of the header, and the number of fields that it had. Its cells are then in m_cells.
    Result<> each_row(const std::function<Result<>(const CsvRow&, std::size_t)>& visit) {
        for (CsvRows rows = *m_found.rows; !rows.done();) {
            auto row = rows.next();
            if (!row) return row.error();
            if (is_empty(*row)) continue;
            if (row->fields == m_found.header->fields)
                return error_at(row->line, msg("the header is repeated; delete this line, and check that no row is repeated too"));
            const std::size_t fields = row->fields.size();
            m_line = row->line;
            for (std::size_t at = m_names.size(); at < fields; ++at)
                if (!collapse(row->fields[at]).empty())
                    return error_at(m_line, msg("%1; quote a number that contains the separator, or remove the surplus cell",
                                                field_counts(fields, m_names.size())));
            row->fields.resize(m_names.size());
            if (m_sheet_cells)
                if (auto prepared = prepare_sheet_row(*row); !prepared) return prepared;
            m_cells.assign(m_positions.size(), {});
            for (std::size_t i = 0; i < m_positions.size(); ++i)
                if (const std::size_t at = m_positions[i]; is_present(i))
                    m_cells[i] = is_numeric(m_roles[at]) ? number_in(*row, at) : TableNumber{base::plain_text(row->fields[at])};
            if (auto visited = visit(*row, fields); !visited) return visited;
        }
        return base::Ok{};
    }

    // A row may end before optional columns. If a cell is missing elsewhere, the following ones have moved to the left.
    Result<> check_short_row(const CsvRow& row, std::size_t fields) {
        m_writes_empty_cells = m_writes_empty_cells || (fields >= m_named && collapse(row.fields[m_named - 1]).empty());
        if (fields < m_named) {
            const auto is_optional = [&](std::size_t at) {
                const auto found = std::ranges::find(m_positions, at);
                return found != m_positions.end() &&
                       m_format.columns[static_cast<std::size_t>(found - m_positions.begin())].need == Need::none;
            };
            const base::Error missing =
                error_at(m_line, msg("%1; add the missing cell, even if it is empty", field_counts(fields, m_named)));
            for (std::size_t at = 0; at < m_named; ++at)
                if (m_roles[at] == CellRole::unused || (at >= fields && !is_optional(at))) return missing;
            if (!m_shifted && is_optional(fields - 1) && !collapse(row.fields[fields - 1]).empty()) m_shifted = missing;
        }
        if (m_shifted && m_writes_empty_cells) return *m_shifted;
        return base::Ok{};
    }

    bool ends_number(const CsvRow& row, std::size_t at) const {
        if (at == 0 || m_found.rows->separator() != ',' || !is_numeric(m_roles[at - 1])) return false;
        const std::string before = collapse(row.fields[at - 1]), rest = collapse(row.fields[at]);
        const AmountReadings joined = read_table_number(before + "," + rest).size;
        return !before.empty() && !rest.empty() && (!joined.point.empty() || (!joined.comma.empty() && rest.size() <= 2));
    }

    bool lacks_a_value() const {
        for (std::size_t i = 0; i < m_cells.size(); ++i)
            if (m_cells[i].written.empty() && m_format.columns[i].need == Need::value) return true;
        return false;
    }

    // A total or a note has no place in these tables, but the message should name it.
    Result<> check_not_a_footer(const CsvRow& row) const {
        const auto first = std::ranges::find_if(row.fields, [](const std::string& field) { return !collapse(field).empty(); });
        if (first == row.fields.end() || !lacks_a_value() || !is_footer_text(*first)) return base::Ok{};
        return error_at(m_line, msg("\"%1\" looks like a total or a note; delete this line", fitted(collapse(*first), 60)));
    }

    Result<> survey_cells(const CsvRow& row, std::string_view absent) {
        for (std::size_t at = 0; at < m_names.size(); ++at) {
            if (m_roles[at] != CellRole::unused) continue;
            const std::string value = base::plain_text(row.fields[at]);
            if (auto added = m_further.add_cell(at, {m_names[at], value, false, absent, ends_number(row, at)}, m_line, at >= m_named);
                !added)
                return added;
        }
        for (std::size_t i = 0; i < m_cells.size(); ++i) {
            const TableColumn& column = m_format.columns[i];
            const std::string& written = m_cells[i].written;
            if (written.empty() && column.need == Need::value) return base::invalid_argument(msg("%1: the value is missing", column.name));
            if (const std::string_view code = is_numeric(column.role) || column.name == "currency" ? minor_unit_code(written) : "";
                !code.empty() && m_minor_unit.empty())
                m_minor_unit = at_line(m_line, other_unit_text(code));
            if (is_numeric(column.role))
                m_numbers.add(m_cells[i], m_line);
            else if (column.role == CellRole::date || (column.role == CellRole::time && may_be_local_time(written)))
                m_dates.add(read_date(written));
            else if (written == "0" && !m_format.is_history)
                m_zeros[column.name].add(m_line);
        }
        return base::Ok{};
    }

    Result<> survey() {
        std::vector<std::size_t> numbers;
        std::string_view absent;
        for (std::size_t i = 0; i < m_positions.size(); ++i) {
            if (!is_numeric(m_format.columns[i].role)) continue;
            if (is_present(i)) numbers.push_back(m_positions[i]);
            if (!is_present(i) && absent.empty()) absent = m_format.columns[i].name;
        }
        RowWidths widths(m_names, numbers, m_found.rows->separator());
        std::size_t count = 0;
        auto done = each_row([&](const CsvRow& row, std::size_t fields) -> Result<> {
            if (++count > m_format.rows_max) return base::invalid_argument(msg("a file can have at most %1 rows", m_format.rows_max));
            if (auto ordinary = check_not_a_footer(row); !ordinary) return ordinary;
            if (auto aligned = check_short_row(row, fields); !aligned) return aligned;
            if (auto aligned = widths.add(row, fields); !aligned) return aligned;
            const auto surveyed = survey_cells(row, absent);
            return surveyed ? surveyed : error_at(m_line, surveyed.error().message);
        });
        if (done && count == 0) return error_at(m_found.header->line, msg("the file has no rows below its header"));
        const auto shifted = done ? widths.finish(m_file.notes, true) : done.error();
        if (!shifted) return shifted.error();
        std::vector<base::Doubt> doubts;
        if (!shifted->empty())
            doubts.push_back({base::DoubtKind::shifted_cells, at_line(shifted->begin()->first, shifted->begin()->second)});
        if (!m_minor_unit.empty()) doubts.push_back({base::DoubtKind::minor_units, m_minor_unit});
        for (const auto& [column, lines] : m_zeros)
            doubts.push_back(
                {base::DoubtKind::zeros, msg("%1: %2 is 0, which a spreadsheet may have written for an empty cell", lines.text(), column)});
        for (const base::Doubt& doubt : doubts)
            if (auto answered = m_file.raise(doubt); !answered) return answered;
        done = m_further.finish();
        return done ? m_numbers.check_marks() : done;
    }

    Result<std::string> day_in(const std::string& written) {
        const DateReadings date = read_date(written);
        if (date.either().empty()) return base::invalid_argument(not_a_date(written));
        if (!is_start_of_day(time_in(written)))
            return base::invalid_argument(msg("\"%1\" has a time of day; give only the date", fitted(written, 60)));
        return settled_day(written, date);
    }

    Result<std::string> day_and_time_in(const std::string& written) {
        if (!may_be_local_time(written)) return written;
        const DateReadings date = read_date(written);
        const std::string clock = iso_time(time_in(written));
        if (date.either().empty() || (clock.empty() && written.contains(':'))) return written;
        auto day = settled_day(written, date);
        if (day && !clock.empty()) *day += 'T' + clock;
        return day;
    }

    Result<std::string> settled_day(const std::string& written, const DateReadings& date) {
        if (std::string day = m_dates.day_of(date, {m_file.answers.dates}, m_today); !day.empty()) return day;
        const Question asked = date_question({}, written, date);
        for (const auto& [day, order] : {std::pair(asked.first, asked.first_dates), std::pair(asked.second, asked.second_dates)})
            m_file.offer(msg("Read as %1", day), "--dates " + std::string(word(order))).dates = order;
        return base::invalid_argument(msg("\"%1\" is ambiguous (%2 or %3)", written, asked.first, asked.second));
    }

    Result<> settle_dates() {
        for (std::size_t i = 0; i < m_cells.size(); ++i) {
            const CellRole role = m_format.columns[i].role;
            std::string& written = m_cells[i].written;
            if ((role != CellRole::date && role != CellRole::time) || written.empty()) continue;
            auto settled = in_column(m_format.columns[i].name, role == CellRole::date ? day_in(written) : day_and_time_in(written));
            if (!settled) return settled.error();
            written = std::move(*settled);
        }
        return base::Ok{};
    }

    TableFile& m_file;
    const TableFormat& m_format;
    const HeaderSearch& m_found;
    const std::vector<std::size_t> m_positions;  // by column of the format
    const std::string m_today = local_date();
    std::vector<std::string> m_names;  // by column of the file
    std::size_t m_named = 0;           // the columns up to the last one with a name
    std::vector<CellRole> m_roles;
    std::optional<SheetCells> m_sheet_cells;
    TableNumbers m_numbers;
    DateOrders m_dates;
    FurtherCells m_further;
    std::map<std::string_view, LineList> m_zeros;
    Text m_minor_unit;                     // the first evidence
    std::optional<base::Error> m_shifted;  // for the first short row that ends with an optional value
    bool m_writes_empty_cells = false;     // A row ends with an empty cell, so short rows are not the habit of this file.
    std::size_t m_line = 0;
    std::vector<TableNumber> m_cells;  // of the current row, by column of the format
};

Result<> read_found_table(const HeaderSearch& found, TableFile& file, const TableFormat& format, const TakeRow& take) {
    auto positions = column_positions(found, format, file);
    return positions ? PlainTableReader(file, format, found, std::move(*positions)).read(take) : positions.error();
}

Result<> read_table_in_workbook(std::string_view bytes, TableFile& file, const TableFormat& format, const TakeRow& take) {
    workbook::Workbook book;
    if (auto opened = book.open(bytes); !opened) return opened;
    // A sheet with a mistyped column counts too. Otherwise, a typing error in today's sheet would select yesterday's.
    const auto required =
        format.columns.size() - static_cast<std::size_t>(std::ranges::count(format.columns, Need::none, &TableColumn::need));
    SheetChoice choice{file.answers.sheets,
                       [&](const workbook::Sheet& sheet) { return search_format(sheet, format, file.answers).known + 1 >= required; }};
    const auto sheet = choose_sheet(book, choice);
    for (const std::string& name : choice.candidates)
        file.offer(msg("Read \"%1\"", name), base::command_text("--sheet {}", name)).sheets = {name};
    if (!sheet) return sheet.error();
    if (!choice.others.empty())
        file.notes.push_back(msg("read the sheet \"%1\"; not imported: %2", sheet->name, sheet_list(choice.others)));
    const auto read = read_found_table(search_format(sheet->values, format, file.answers), file, format, take);
    return read ? read : in_sheet(sheet->name, read.error());
}

}  // namespace

Result<> read_plain_table(TableFile& file, const TableFormat& format, const TakeRow& take) {
    file.notes.clear();
    file.choices.clear();
    auto bytes = base::read_file(file.path, format.bytes_max);
    if (!bytes) return bytes.error();
    if (auto readable = check_file_kind(*bytes); !readable) return readable;
    if (is_workbook(*bytes)) return read_table_in_workbook(*bytes, file, format, take);
    auto text = decode_table(*bytes, file.answers.encoding, file.notes);
    if (!text) {
        for (const auto& [name, preview] : encoding_choices(*bytes))
            file.offer(msg("%1 (%2)", preview, name), "--encoding NAME, such as windows-1252 or gb18030").encoding = name;
        return text.error();
    }
    *bytes = {};
    if (!search_format(without_end_mark(*text), format, file.answers).whole) *text = with_plain_separators(*text);
    return read_found_table(search_format(without_end_mark(*text), format, file.answers), file, format, take);
}

}  // namespace indoubt::workload
