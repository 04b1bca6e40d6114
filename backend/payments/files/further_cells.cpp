// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/further_cells.h"

#include <algorithm>

#include "base/shell_command.h"
#include "payments/files/csv_evidence.h"
#include "payments/files/csv_layout.h"
#include "payments/files/csv_marks.h"
#include "payments/files/currency_words.h"
#include "payments/files/letters.h"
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

base::Error FurtherCells::refuse(const std::string& name, const Text& label, const Text& problem) {
    m_file.offer(label, base::command_text("--ignore {}", name)).ignored.push_back(name);
    return base::invalid_argument(problem);
}

base::Result<> FurtherCells::add_title(const CsvRow& title, bool like_a_row) {
    const std::string text = row_excerpt(title);
    m_file.warnings.push_back(msg("skipped the title on line %1: \"%2\"", title.line, text));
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
    return refuse(text, msg("Ignore the title"),
                  at_line(title.line, like_a_row ? msg("\"%1\" looks like a row of the table, but is above the header", text)
                                                 : msg("the title \"%1\" may change the meaning of the rows", text)));
}

base::Result<> FurtherCells::add_cell(std::size_t at, const FurtherCell& cell, bool is_surplus) {
    const auto name = [&] { return cell.column.empty() ? "#" + std::to_string(at + 1) : std::string(cell.column); };
    if (!cell.text.empty() && !m_ignored.contains(at)) {
        m_ignored[at] = is_ignored(name());
        m_names += (m_names.empty() ? "\"" : ", \"") + fitted(name(), 60) + "\"";
    }
    const bool matters = m_format.changes_row && !m_file.answers.strict && !is_surplus ? m_format.changes_row(cell) : !cell.text.empty();
    if (!matters || (m_ignored.contains(at) ? m_ignored[at] : is_ignored(name()))) return base::Ok{};
    Text problem = msg("the column \"%1\" is not read, but its value \"%2\" may change the meaning of the row", fitted(name(), 60),
                       fitted(cell.text, 40));
    if (cell.ends_number)
        problem = msg("%1; if it belongs to the number before it, quote that number", problem);
    else if (!cell.absent.empty() && cell.text.find_first_of("0123456789") != cell.text.npos)
        problem = msg("%1; if this is the column %2, rename it", problem, cell.absent);
    return refuse(name(), msg("Ignore the column"), problem);
}

void FurtherCells::report_columns() const {
    if (!m_names.empty())
        m_file.warnings.push_back(m_ignored.size() == 1 ? msg("ignored column: %1", m_names) : msg("ignored columns: %1", m_names));
}

base::Result<> FurtherCells::check_currency(base::Currency unit) {
    for (const auto& [named, title] : m_currencies)
        if (named != unit && !unit.is_instrument() && !(has_bare_dollar(title) && uses_dollar_sign(unit)))
            return refuse(title, msg("Ignore the title"),
                          msg("the row is in %1, but the title \"%2\" names %3", unit.code(), title, named.code()));
    return base::Ok{};
}

}  // namespace indoubt::workload
