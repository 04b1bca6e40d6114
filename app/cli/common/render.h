// SPDX-License-Identifier: GPL-3.0-or-later
// How values look in a terminal: aligned tables, money with its currency, times in local time with offset, ages.
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/csv_writer.h"
#include "base/money.h"
#include "base/strings.h"
#include "cli/common/say.h"
#include "client/api/replies.h"
#include "view/fold/rows.h"

namespace indoubt::cli {

enum class Align : unsigned char { left, right };

class Table {
  public:
    struct Column {
        std::string title;
        Align align = Align::left;
        std::size_t width_max = 60;  // longer text is cut with "..."; 0 = never
    };
    explicit Table(std::vector<Column> columns) : m_columns(std::move(columns)) {}
    void row(std::vector<Coloured> cells) { m_rows.push_back(std::move(cells)); }
    bool empty() const { return m_rows.empty(); }
    void print() const;  // head, rows; columns as wide as their widest cell
    void print_section() const;  // after a blank line; nothing if it has no rows

    // Rows that are too many for memory: each is measured, then the head is printed, then each row.
    void measure(const std::vector<Coloured>& cells);
    void print_head() const;
    void print_row(const std::vector<Coloured>& cells) const;

  private:
    std::vector<Coloured> shown(std::vector<Coloured> cells) const;
    std::string line(const std::vector<Coloured>& cells) const;

    std::vector<std::size_t> m_widths;
    std::vector<Column> m_columns;
    std::vector<std::vector<Coloured>> m_rows;
};

// The first table that the command prints goes to `take` instead, with whole cells, and times always have their date.
void export_first_table(std::function<void(const base::CsvCells&, bool is_header)> take);

std::string money(std::int64_t minor, base::Currency currency);  // "2,480.00 EUR"
std::string local_time(std::int64_t utc_ns);                     // "12:04:31.221 +01:00", the date before it when not today
std::string count_text(std::uint64_t value);                     // "12,400"
std::string counted(std::uint64_t count, std::string_view one);  // "1 payment", "12,400 payments": of words that take an s
using base::join;
std::string join(const std::vector<Text>& parts, std::string_view between);
using base::capitalized;
std::vector<std::string> names_of(const std::vector<base::NodeId>& nodes);
std::string money(const events::Payment& payment);  // both sides of a trade or an exchange
inline const std::string& party_name(const events::Party& party) { return party.name.empty() ? party.account : party.name; }
std::string amounts(const events::Sums& sums);  // "119.40 EUR and 100 JPY"
std::string missing_coverage(const std::vector<client::Coverage>& coverage);  // "not reached: T (as of ...)", or empty

std::string event_line(const events::Event& event);  // time, node, position, payment, what happened
std::size_t terminal_width();                        // columns; 150 where stdout is no terminal
Coloured state_colour(const std::string& word);      // the word of a state

}  // namespace indoubt::cli
