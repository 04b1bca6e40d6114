// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the XML of a worksheet into a Sheet.
#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>
#include <set>

#include "base/limits.h"
#include "base/utf8.h"
#include "payments/workbook/cell_text.h"
#include "payments/workbook/workbook.h"

namespace indoubt::workbook {

struct Address {
    std::uint32_t column = 0, row = 0;
};

namespace {

constexpr std::uint32_t invalid_index = std::numeric_limits<std::uint32_t>::max();

std::uint32_t parse_index(std::string_view text) {
    std::uint32_t index = invalid_index;
    return std::from_chars(text.data(), text.data() + text.size(), index).ptr == text.data() + text.size() ? index : invalid_index;
}

Address parse_address(std::string_view text) {
    std::uint32_t column = 0, letters = 0;
    for (; letters < 3 && letters < text.size() && text[letters] >= 'A' && text[letters] <= 'Z'; ++letters)
        column = column * 26 + static_cast<std::uint32_t>(text[letters] - 'A' + 1);
    return letters == 0 ? Address{0, invalid_index} : Address{column - 1, parse_index(text.substr(letters))};
}

// In column D, this is true of SUM(D2:D5), SUBTOTAL(109,[Amount]) and D2+D3, but not of SUM(B6:C6), SUM(D2:D5)*0.19 or a sum from another
// sheet.
bool sums_own_column(std::string formula, std::uint32_t column) {
    if (formula.find_first_of("*/-!") != formula.npos) return false;
    std::erase(formula, '$');
    bool function = false;
    int references = 0;
    for (std::size_t from = 0, end = 0; from < formula.size(); from = end + 1) {
        end = std::min(formula.find_first_of("=+(),;: ", from), formula.size());
        const std::string_view token = std::string_view(formula).substr(from, end - from);
        if (token == "SUBTOTAL" && formula.ends_with("])")) return true;
        function = function || token == "SUM" || token.starts_with("SUMIF") || token == "SUBTOTAL" || token.ends_with("AGGREGATE");
        if (const Address address = parse_address(token); address.row != invalid_index && address.column == column) ++references;
    }
    return function ? references > 0 : references > 1 && formula.find('+') != formula.npos;
}

}  // namespace

class Workbook::SheetReader {
  public:
    SheetReader(const Workbook& book, Sheet& sheet) : m_book(book), m_sheet(sheet) {}

    base::Result<> read(pugi::xml_node root) {
        for (const pugi::xml_node range : child(root, "cols")) {
            if (!range.attribute("hidden").as_bool()) continue;
            const unsigned last = std::min(range.attribute("max").as_uint(), columns_max);
            for (unsigned i = range.attribute("min").as_uint() - 1; i < last; ++i) m_sheet.hidden_columns.set(i);
        }
        for (const pugi::xml_node row : child(root, "sheetData"))
            if (local_name(row.name()) == "row")
                if (auto added = add_row(row); !added) return added;
        for (const pugi::xml_node merge : child(root, "mergeCells")) add_merge(merge.attribute("ref").value());
        return check_size();
    }

    // About the size of the sheet as CSV. Shared strings and merged cells let a small file repeat a long text.
    std::size_t value_bytes() const { return m_sheet.content.size() + m_sheet.rows.size() * m_sheet.width + m_merged_bytes; }

  private:
    base::Result<> check_size() const {
        if (m_book.m_value_bytes + value_bytes() <= base::limits::import_file_bytes_max) return base::Ok{};
        return base::invalid_argument(
            msg("the cells of the workbook hold more than %1 MiB; split it", base::limits::import_file_bytes_max >> 20));
    }

    base::Result<> add_row(pugi::xml_node node) {
        const pugi::xml_attribute number = node.attribute("r");
        Row row{number ? parse_index(number.value()) : m_next.row + 1, static_cast<std::uint32_t>(m_sheet.cells.size())};
        if (row.number <= m_next.row || row.number == invalid_index)
            return damaged(msg("the row after row %1 is out of order", m_next.row));
        m_next = {0, row.number};
        for (pugi::xml_node cell = node.first_child(); cell; cell = cell.next_sibling())
            if (local_name(cell.name()) == "c")
                if (auto added = add_cell(cell); !added) return added;
        row.cells = static_cast<std::uint32_t>(m_sheet.cells.size()) - row.first_cell;
        if (row.cells == 0) return base::Ok{};
        row.hidden = node.attribute("hidden").as_bool() || parse_number(node.attribute("ht").value()) == 0.0;
        m_sheet.rows.push_back(row);
        m_sheet.content += '\n';
        return base::Ok{};
    }

    base::Result<> add_cell(pugi::xml_node node) {
        Address address = m_next;
        std::string_view type = "n";
        std::uint32_t style = 0;
        for (pugi::xml_attribute attribute = node.first_attribute(); attribute; attribute = attribute.next_attribute()) {
            const std::string_view name = local_name(attribute.name());
            if (name == "r") address = parse_address(attribute.value());
            if (name == "t") type = attribute.value();
            if (name == "s") style = parse_index(attribute.value());
        }
        const auto invalid = [&] { return damaged(msg("cell %1 is invalid", cell_name(address.column, m_next.row))); };
        if (address.row != m_next.row || address.column < m_next.column || style >= m_book.m_styles.size()) return invalid();
        m_next.column = address.column + 1;
        Cell cell{&m_book.m_styles[style], static_cast<std::uint32_t>(m_sheet.content.size()), 0, address.column};
        if (!read_value(node, type, cell) || !base::valid_utf8(m_value)) return invalid();
        if (m_value.empty()) return base::Ok{};
        if (cell.column >= columns_max)
            return base::invalid_argument(
                msg("cell %1 is beyond the limit of %2 columns", cell_name(cell.column, address.row), columns_max));
        cell.size = static_cast<std::uint32_t>(m_value.size());
        m_sheet.content.append(m_value).push_back('\t');
        m_sheet.cells.push_back(cell);
        m_sheet.width = std::max(m_sheet.width, m_next.column);
        return check_size();
    }

    // Sets m_value and the kind of the cell.
    bool read_value(pugi::xml_node node, std::string_view type, Cell& cell) {
        m_value.clear();
        bool formula = false, has_value = false;
        for (pugi::xml_node part = node.first_child(); part; part = part.next_sibling()) {
            const std::string_view name = local_name(part.name());
            formula = formula || name == "f";
            if (name == "f") cell.sums_column = read_formula(part, cell.column);
            if (name != "v" && name != "is") continue;
            has_value = true;
            m_value.clear();
            (name == "v" ? append_text : append_string)(m_value, part);
        }
        const bool is_text = type == "str" || type == "inlineStr";
        // Libraries that cannot calculate write no result, or write 0 and ask for a calculation when the file is opened.
        const bool placeholder = m_book.m_needs_calculation && (m_value.empty() || (type == "n" && m_value == "0"));
        if (formula && (!has_value || (m_value.empty() && !is_text) || placeholder)) {
            cell.kind = Cell::Kind::uncalculated;
            m_value = "=?";
            return true;
        }
        if (m_value.empty() || is_text) return true;
        if (type == "s") {
            const std::size_t index = parse_index(m_value);
            const auto& offsets = m_book.m_string_offsets;
            if (index >= offsets.size() - 1) return false;
            m_value.assign(m_book.m_strings, offsets[index], offsets[index + 1] - offsets[index]);
        } else if (type == "b") {
            m_value = m_value == "0" || m_value == "false" ? "FALSE" : "TRUE";
        } else if (type == "e") {
            cell.kind = Cell::Kind::error;
        } else if (type == "d") {
            cell.kind = Cell::Kind::date;
        } else {
            return type == "n" && read_number(formula, cell);
        }
        return true;
    }

    // Only the first cell of a shared formula has its text.
    bool read_formula(pugi::xml_node node, std::uint32_t column) {
        const pugi::xml_attribute shared = node.attribute("si");
        if (!sums_own_column(node.child_value(), column)) return shared && m_shared_sums.contains(shared.as_uint());
        if (shared) m_shared_sums.insert(shared.as_uint());
        return true;
    }

    bool read_number(bool formula, Cell& cell) {
        const auto number = parse_number(m_value);
        if (!number) return false;
        const NumberFormat& format = cell.style->format;
        if (format.kind == NumberFormat::Kind::date) {
            cell.kind = Cell::Kind::date;
            m_value = date_of(*number, m_book.m_from_1904);
            if (!m_value.empty()) return true;
        }
        cell.kind = std::abs(*number) < 1e15 ? Cell::Kind::number : Cell::Kind::long_number;
        m_value = decimal_of(*number, formula);
        if (cell.kind == Cell::Kind::number && !format.pattern.empty() && m_value.find_first_of("-.") == m_value.npos) {
            cell.kind = Cell::Kind::text;
            m_value = in_pattern(m_value, format.pattern);
        }
        return true;
    }

    void add_merge(std::string_view range) {
        const std::size_t colon = range.find(':');
        const Address first = parse_address(range.substr(0, colon)), last = parse_address(range.substr(colon + 1));
        const auto row =
            std::partition_point(m_sheet.rows.begin(), m_sheet.rows.end(), [&](const Row& one) { return one.number < first.row; });
        if (last.row <= first.row || last.row == invalid_index || row == m_sheet.rows.end() || row->number != first.row) return;
        if (const Cell* value = m_sheet.find(*row, first.column)) {
            m_sheet.merges[{first.column, first.row}] = {last.row, *value};
            m_merged_bytes += value->size * std::min<std::size_t>(last.row - first.row, m_sheet.rows.size());
        }
    }

    const Workbook& m_book;
    Sheet& m_sheet;
    Address m_next;  // of a cell that does not state its address
    std::string m_value;
    std::set<unsigned> m_shared_sums;
    std::size_t m_merged_bytes = 0;
};

base::Result<Sheet> Workbook::read(const SheetEntry& entry) {
    Sheet sheet;
    sheet.from_1904 = m_from_1904;
    SheetReader reader(*this, sheet);
    const auto done = m_archive.read(entry.part, [&](pugi::xml_node root) { return reader.read(root); }, {"worksheet", "sheetData", "row"});
    if (!done) return done.error();
    m_value_bytes += reader.value_bytes();
    return sheet;
}

}  // namespace indoubt::workbook
