// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/render.h"

#include <fmt/format.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>

#include "base/shown_text.h"
#include "base/strings.h"
#include "base/time_text.h"
#include "base/wide_sum.h"
#include "cli/common/server_names.h"
#include "view/fold/written_time.h"

namespace indoubt::cli {

namespace {

struct TableExport {
    std::function<void(const base::CsvCells&, bool)> take;
    int heads = 0;

    bool takes(const std::vector<Coloured>& cells, bool is_header) {
        heads += is_header;
        if (!take || heads > 1) return false;
        base::CsvCells row;
        for (const Coloured& cell : cells) row.emplace_back(cell.word + cell.rest);
        take(row, is_header);
        return true;
    }
} g_table_export;

std::size_t width(const Coloured& cell) { return base::display_width(cell.word) + base::display_width(cell.rest); }

std::string pad(const Coloured& cell, std::size_t size, Align align) {
    const std::size_t have = width(cell);
    const std::string space(size > have ? size - have : 0, ' ');
    return align == Align::left ? text_for(stdout, cell) + space : space + text_for(stdout, cell);
}

}  // namespace

std::vector<Coloured> Table::shown(std::vector<Coloured> cells) const {
    for (std::size_t i = 0; i < cells.size(); ++i) {
        cells[i].rest = text_for(stdout, std::string_view(cells[i].rest));
        if (const std::size_t most = m_columns[i].width_max; most > 0) cells[i].rest = base::cut_to_width(cells[i].rest, most - std::min(most, base::display_width(cells[i].word)));
    }
    return cells;
}

void Table::measure(const std::vector<Coloured>& cells) {
    if (m_widths.empty())
        for (const Column& column : m_columns) m_widths.push_back(base::display_width(column.title));
    const auto row = shown(cells);
    for (std::size_t i = 0; i < row.size(); ++i) m_widths[i] = std::max(m_widths[i], width(row[i]));
}

std::string Table::line(const std::vector<Coloured>& cells) const {
    std::string out;
    for (std::size_t i = 0; i < m_columns.size(); ++i) {
        if (i > 0) out += "  ";
        out += pad(i < cells.size() ? cells[i] : Coloured(""), m_widths[i], m_columns[i].align);
    }
    return std::string(base::trimmed_end(out, " "));
}

void Table::print_head() const {
    std::vector<Coloured> titles;
    for (const Column& column : m_columns) titles.push_back(column.title);
    if (!g_table_export.takes(titles, true)) say("{}\n", Coloured(line(titles), "1"));
}

void Table::print_row(const std::vector<Coloured>& cells) const {
    if (!g_table_export.takes(cells, false)) fmt::print("{}\n", line(shown(cells)));
}

void export_first_table(std::function<void(const base::CsvCells&, bool)> take) { g_table_export.take = std::move(take); }

void Table::print() const {
    Table measured(m_columns);
    measured.measure({});
    for (const auto& row : m_rows) measured.measure(row);
    measured.print_head();
    for (const auto& row : m_rows) measured.print_row(row);
}

void Table::print_section() const {
    if (empty()) return;
    say("\n");
    print();
}

std::string money(std::int64_t minor, base::Currency currency) {
    return currency.empty() && minor == 0 ? "-" : base::text({minor, currency}, true);  // of a database's transaction nobody knows
}

std::string money(const events::Payment& payment) {
    return payment.amount.currency.empty() ? money(payment.amount.minor, {}) : events::amounts_text(payment);
}

std::string amounts(const events::Sums& sums) {
    std::vector<std::string> parts;
    for (const auto& [currency, minor] : sums)
        parts.push_back(base::is_saturated(minor) ? base::total_text({minor, currency}) : money(minor, currency));
    return join(parts, " and ");
}

std::string local_time(std::int64_t utc_ns) {
    if (utc_ns == 0) return "-";
    const auto local = [](std::int64_t ns, const char* pattern) { return base::local_text(ns, view::local_zone(ns / 1'000'000'000), pattern); };
    const std::string date = local(utc_ns, "%Y-%m-%d "), today = local(std::time(nullptr) * 1'000'000'000, "%Y-%m-%d ");
    return (date == today && !g_table_export.take ? "" : date) + local(utc_ns, "%H:%M:%E3S %Ez");
}

std::string count_text(std::uint64_t value) { return base::decimal_text(static_cast<std::int64_t>(value), 0, true); }

std::string counted(std::uint64_t count, std::string_view one) {
    return count_text(count) + " " + std::string(one) + (count == 1 ? "" : "s");
}

std::string join(const std::vector<Text>& parts, std::string_view between) { return join(parts, between, [](const Text& part) { return part.english(); }); }

std::vector<std::string> names_of(const std::vector<base::NodeId>& nodes) {
    std::vector<std::string> names;
    for (const auto node : nodes) names.push_back(full_name(node));
    return names;
}

std::string missing_coverage(const std::vector<client::Coverage>& coverage) {
    std::vector<std::string> missing;
    for (const auto& one : coverage)
        if (!one.reached)
            missing.push_back(full_name(one.node) + (one.unreachable_host.empty() ? "" : " on host " + one.unreachable_host) +
                              (one.as_of_ns > 0 ? " (as of " + local_time(one.as_of_ns) + ")" : ""));
    return missing.empty() ? "" : "No current data from " + join(missing, ", ");
}

std::string event_line(const events::Event& event) {
    return fmt::format("{}  {:<4} {:>4}.{:<7} {:<23}  {}", local_time(event.at_ns), event.node.name(), event.incarnation, event.seq,
                       event.xid.empty() ? "" : event.xid.short_text(), events::title(event));
}

std::size_t terminal_width() {
    winsize size{};
    const bool known = isatty(STDOUT_FILENO) == 1 && ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col >= 60;
    return known ? size.ws_col : 150;
}

Coloured state_colour(const std::string& word) {
    const char* colour = word == "committed" || word == "up"       ? "32"
                         : word == "in-doubt"                      ? "33"
                         : word == "blocked" || word == "down"     ? "1;31"
                         : word == "aborted" || word == "aborting" ? "90"
                         : word == "committing"                    ? "36"
                                                                   : "34";
    return {word, colour};
}

}  // namespace indoubt::cli
