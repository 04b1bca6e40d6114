// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/further_cells.h"

#include <algorithm>

#include "base/shell_command.h"
#include "payments/files/csv_evidence.h"
#include "payments/files/csv_layout.h"
#include "payments/files/csv_marks.h"
#include "payments/files/currency_words.h"
#include "payments/files/letters.h"
#include "payments/files/table_numbers.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

bool names_price_notation(const std::string& title) {
    constexpr std::string_view notations = " percent percentage pct prozent pourcentage 32 64 ticks bp bps ";
    const std::string text = folded(title);
    return title.contains('%') || title.contains("百分") || text.contains("per cent") ||
           std::ranges::any_of(words_of(text), [&](std::string_view word) { return lists_word(notations, word); });
}

// A title has few words, so any of them counts.
bool names_status_or_lots(const std::string& title) {
    constexpr std::string_view others = " settled unsettled failed pending lot lots ";
    const std::string text = folded(title);
    return std::ranges::any_of(words_of(text), [&](std::string_view word) {
        return lists_word(others, word) || word.starts_with("storn") || word.starts_with("gekundig") || has_status_or_unit({{}, word});
    });
}

}  // namespace

bool has_status_or_unit(const FurtherCell& cell) {
    const StatusKind kind = status_kind(cell.column);
    const bool objects = (kind != StatusKind::none || is_status_value(cell.text)) && !means_pay(kind, cell.text);
    return objects || marks_row(cell.column, cell.text) || is_unit(cell.text);
}

bool FurtherCells::is_ignored(const std::string& name) const { return std::ranges::contains(m_file.answers.ignored, folded(name), folded); }

void offer_mapping(TableFile& file, const std::string& name, std::string_view field, std::string option) {
    file.offer(msg("Use \"%1\" as %2", fitted(name, 40), field), std::move(option)).columns.push_back({0, name, std::string(field)});
}

base::Error FurtherCells::refuse(const std::string& name, base::DoubtKind kind, const Text& problem) {
    const base::DoubtWords& words = base::doubt_words(kind);
    m_file.offer(base::term(words.button), base::command_text("--ignore {}", name)).ignored.push_back(name);
    m_file.choices.back().doubt = kind;
    return base::invalid_argument(problem);
}

base::Result<> FurtherCells::add_title(const CsvRow& title, bool like_a_row) {
    const std::string text = row_excerpt(title);
    m_file.notes.push_back(msg("skipped the title on line %1: \"%2\"", title.line, text));
    if (is_ignored(text)) return base::Ok{};
    std::string whole;
    for (const std::string& field : title.fields) (whole += field) += ' ';
    if (const base::Currency named = currency_in_heading(whole, false); !named.empty() && !m_format.is_history)
        m_currencies.emplace(named, text);
    const bool has_prices = std::ranges::contains(m_format.columns, CellRole::price, &TableColumn::role);
    const bool matters = m_file.answers.strict || unit_in_title(whole) != IgnoredPart::Doubt::none ||
                         (!m_format.is_history && (marks_all_rows(whole) || names_status_or_lots(whole))) ||
                         (has_prices && names_price_notation(whole)) || (m_format.changes_row && m_format.changes_row({{}, whole, true}));
    if (!like_a_row && !matters) return base::Ok{};
    return refuse(text, base::DoubtKind::title,
                  at_line(title.line, like_a_row ? msg("\"%1\" looks like a row of the table, but is above the header", text)
                                                 : msg("the title \"%1\" may change the meaning of the rows", text)));
}

base::Result<> FurtherCells::add_cell(std::size_t at, const FurtherCell& cell, std::size_t line, bool is_surplus) {
    const auto [place, is_new] = m_columns.try_emplace(at);
    Column& column = place->second;
    if (is_new) {
        column.name = cell.column.empty() ? "#" + std::to_string(at + 1) : std::string(cell.column);
        column.is_ignored =
            is_ignored(column.name) || std::ranges::any_of(m_file.answers.columns, [&](const MappedColumn& one) {
                return one.field == ignored_field && (one.position == at + 1 || comparable_name(one.name) == comparable_name(column.name));
            });
        const bool is_known = is_descriptive_heading(cell.column) || status_kind(cell.column) != StatusKind::none;
        if (!column.is_ignored && !is_known && !m_format.is_history) column.values.emplace();
    }
    if (!column.has_value && !cell.text.empty() && !cell.column.empty() && read_table_number(std::string(cell.text)).size.fault.empty())
        column.may_be = cell.absent;
    column.has_value = column.has_value || !cell.text.empty();
    if (column.is_ignored) return base::Ok{};
    if (column.values) column.values->add(std::string(cell.text), line);
    const bool is_any_value_evidence = m_file.answers.strict || is_surplus;
    const bool has_evidence = is_any_value_evidence ? !cell.text.empty()
                                                    : !m_format.is_history && (cell.ends_number || has_status_or_unit(cell) ||
                                                                               (m_format.changes_row && m_format.changes_row(cell)));
    if (!has_evidence) return base::Ok{};
    const Text problem = unread_value(column.name, cell.text);
    return refuse_column(column, cell.ends_number ? msg("%1; if it belongs to the number before it, quote that number", problem) : problem);
}

base::Error FurtherCells::refuse_column(const Column& column, const Text& problem) {
    if (!column.may_be.empty())
        offer_mapping(m_file, column.name, column.may_be, base::command_text("--map {}", column.name + "=" + std::string(column.may_be)));
    return refuse(column.name, base::DoubtKind::column, problem);
}

base::Result<> FurtherCells::finish() {
    std::vector<std::string> names;
    for (const auto& [at, column] : m_columns) {
        if (const Text doubt = column.values ? column.values->doubt(column.name) : Text(); !doubt.empty())
            return refuse_column(column, doubt);
        if (column.has_value) names.push_back("\"" + fitted(column.name, 60) + "\"");
    }
    if (const std::string all = base::join(names, ", "); !names.empty())
        m_file.notes.push_back(names.size() == 1 ? msg("ignored column: %1", all) : msg("ignored columns: %1", all));
    return base::Ok{};
}

base::Result<> FurtherCells::check_currency(base::Currency unit) {
    for (const auto& [named, title] : m_currencies)
        if (named != unit && !unit.is_instrument() && !(has_bare_dollar(title) && uses_dollar_sign(unit)))
            return refuse(title, base::DoubtKind::title,
                          msg("the row is in %1, but the title \"%2\" names %3", unit.code(), title, named.code()));
    return base::Ok{};
}

}  // namespace indoubt::workload
