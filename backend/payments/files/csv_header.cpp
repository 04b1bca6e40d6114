// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_header.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <utility>

#include "base/account_number.h"
#include "base/plain_text.h"
#include "base/strings.h"
#include "payments/files/csv_kinds.h"
#include "payments/files/csv_layout.h"
#include "payments/files/csv_marks.h"
#include "payments/files/currency_words.h"
#include "payments/files/letters.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

using base::Result;

constexpr int least_rank_beside_own = 2, rank_of_purpose = 2;
constexpr std::ptrdiff_t account_digits_least = 8;  // shorter numbers are bookkeeping accounts

Text meant_by(CsvColumn column) {
    switch (column) {
        case debtor_account:
            return msg("the debtor's account");
        case creditor_account:
            return msg("the creditor's account");
        case amount:
            return msg("the amount");
        case currency:
            return msg("the currency");
        case execution_date:
            return msg("the execution date");
        default:
            return msg("the same field");
    }
}

bool is_read_as_one(CsvColumn column) { return column == reference || column == creditor_name || column == debtor_name; }

std::string quoted_name(const std::string& name) { return "\"" + fitted(name, 60) + "\""; }

base::Error direct_debit_list(std::size_t line, const Text& evidence) {
    return error_at(line, msg("%1 indicates a list of direct debits; only credit transfers can be imported", evidence));
}

bool is_chinese(std::string_view text) {
    for (std::size_t at = 0; at < text.size();)
        if (const char32_t c = base::next_character(text, at); c >= 0x4e00 && c <= 0x9fff) return true;
    return false;
}

// A candidate header row, and the columns that its names identify.
class HeaderRow {
  public:
    explicit HeaderRow(const CsvRow& row, ColumnChoices choices = {}) : m_line(row.line), m_choices(std::move(choices)) {
        for (const std::string& field : row.fields) {
            m_written.push_back(tidy(field));
            m_names.push_back(column_named(field));
        }
        m_own = is_there(creditor_account, true) && is_there(debtor_account, true);
        // In files of other programs, "Reference" and "Details" both give the purpose of the payment.
        for (ColumnName& name : m_names)
            if (!m_own && name.column == reference && name.own) name.own = false, name.rank = rank_of_purpose;
        for (const auto& [at, column] : m_choices) {
            ColumnName& name = m_names[at];
            name.own = name.own && name.column == column && !is_read_as_one(column);
            name.column = column;
            name.rank = std::numeric_limits<int>::max();
            name.whose = name.paid = true;
            name.or_date = name.rival = false;
            if (name.currency.empty()) name.currency = currency_in_heading(m_written[at], false);
        }
    }

    bool is_ambiguous() const { return m_ambiguous; }  // after read() has failed
    bool is_whole() const { return is_there(creditor_account, false) && is_there(amount, false); }
    std::size_t known() const {
        std::array<bool, csv_columns> seen{};
        for (const ColumnName& name : m_names)
            if (name.column != no_column) seen[name.column] = true;
        return static_cast<std::size_t>(std::count(seen.begin(), seen.end(), true));
    }

    // `below` is a data row, if there is one.
    Result<CsvHeader> read(const std::optional<CsvRow>& below) {
        CsvHeader header;
        header.line = m_line;
        header.written = m_written;
        for (const auto& choice : m_choices) header.mapped.push_back(choice.first);
        for (std::size_t i = 0; i < m_names.size(); ++i) {
            ColumnName& name = m_names[i];
            header.chinese = header.chinese || is_chinese(m_written[i]);
            if (is_direct_debit_column(m_written[i])) return direct_debit_list(m_line, msg("the column %1", quoted_name(m_written[i])));
            if (name.of_bookings && !m_own)
                return error_at(
                    m_line,
                    msg("the column %1 indicates an account statement, not a list of payments; delete the column to import these rows",
                        quoted_name(m_written[i])));
            const bool is_date = name.or_date && below && i < below->fields.size() && !collapse(below->fields[i]).empty() &&
                                 currency_named(below->fields[i], true).empty();
            if (is_date) name.column = execution_date;
        }
        for (int column = 0; column < csv_columns; ++column)
            if (auto chosen = choose(static_cast<CsvColumn>(column), header); !chosen) return chosen.error();
        if (below)
            if (auto alone = check_account(*below, header); !alone) return alone.error();
        if (below && !header.has(currency))
            if (auto found = find_currency(*below, header); !found) return found.error();
        if (names_only_payers(header))
            return unclear(
                msg("the column %1 names the debtor but no column names the creditor, as in a list of direct debits; "
                    "if %2 is the creditor's account, rename it to creditor_account",
                    quoted_name(header.name_of(debtor_name)), quoted_name(header.name_of(creditor_account))));
        for (std::size_t i = 0; i < m_names.size(); ++i) {
            if (is_type_column(m_written[i]) && (!is_used(header, i) || m_choices.contains(i))) header.types.push_back(i);
            // "Paid Y/N" is also read as a payment number, on which the keys of imported files depend.
            const bool may_mark = !is_used(header, i) || m_names[i].column == execution_date || folded(m_written[i]).ends_with(" n");
            if (may_mark && is_done_column(m_written[i])) header.done.push_back(i);
            if (is_used(header, i) || m_written[i].empty()) continue;
            if (is_time_column(m_written[i]) && header.has(execution_date)) header.time = i;
            if (m_names[i].column == execution_date && !m_choices.contains(i) && header.has(execution_date) &&
                is_done_column(header.name_of(execution_date)))
                header.due.push_back(i);
            header.unused.push_back(i);
        }
        return header;
    }

    static bool is_used(const CsvHeader& header, std::size_t i) {
        return std::any_of(header.at.begin(), header.at.end(),
                           [i](const auto& places) { return std::find(places.begin(), places.end(), i) != places.end(); });
    }

  private:
    bool is_there(CsvColumn column, bool own) const {
        return std::any_of(m_names.begin(), m_names.end(),
                           [&](const ColumnName& name) { return name.column == column && (!own || name.own); });
    }

    // "Debtor, IBAN, Amount": the account is that of the named debtor, so it must not be paid.
    bool names_only_payers(const CsvHeader& header) const {
        return header.has(debtor_name) && header.has(creditor_account) && !m_names[header.at[creditor_account].front()].whose &&
               !header.has(debtor_account) && !header.has(creditor_name) && !header.has(first_name) && !header.has(last_name);
    }

    // A column that contains a currency such as "USD" gives the currency of the amounts, whatever its name is.
    Result<> find_currency(const CsvRow& below, CsvHeader& header) {
        std::vector<std::size_t> found;
        for (std::size_t i = 0; i < std::min(m_names.size(), below.fields.size()); ++i)
            if (const std::string cell = collapse(below.fields[i]);
                cell.size() == 3 && !m_choices.contains(i) && !is_used(header, i) && !currency_in_heading(cell, false).empty())
                found.push_back(i);
        if (found.size() > 1 && collapse(below.fields[found[0]]) != collapse(below.fields[found[1]])) return both(found, currency);
        if (!found.empty()) header.at[currency] = {found[0]};
        return base::Ok{};
    }

    // "Supplier account" may be a bookkeeping number, with the bank account in another column.
    Result<> check_account(const CsvRow& below, const CsvHeader& header) {
        const auto has_iban = [&below](std::size_t i) {
            return i < below.fields.size() && base::is_iban(base::account_number(below.fields[i]));
        };
        if (!header.has(creditor_account)) return base::Ok{};
        const std::size_t chosen = header.at[creditor_account].front();
        if (m_names[chosen].own || m_choices.contains(chosen) || has_iban(chosen)) return base::Ok{};
        for (std::size_t i = 0; i < m_names.size(); ++i)
            if (i != chosen && m_names[i].column == creditor_account && has_iban(i)) return both({chosen, i}, creditor_account);
        return base::Ok{};
    }

    base::Error unclear(const Text& problem) {
        m_ambiguous = true;
        return error_at(m_line, with_mapping_hint(problem));
    }

    base::Error both(const std::vector<std::size_t>& places, CsvColumn column) {
        return unclear(msg("the columns %1 and %2 could both be %3; delete one, or rename the correct one to %4",
                           quoted_name(m_written[places[0]]), quoted_name(m_written[places[1]]), meant_by(column), own_name(column)));
    }

    Result<> choose(CsvColumn column, CsvHeader& header) {
        int best = m_own && is_read_as_one(column) ? least_rank_beside_own : 0;  // "Remarks" and "Source" are not meant for the payee
        for (const ColumnName& name : m_names)
            if (name.column == column) best = std::max(best, name.rank);
        std::vector<std::size_t>& places = header.at[column];
        for (std::size_t i = 0; i < m_names.size(); ++i)
            if (m_names[i].column == column && m_names[i].rank == best) places.push_back(i);
        if (places.empty()) return base::Ok{};
        const ColumnName& name = m_names[places[0]];
        if (places.size() > 1 && !(is_read_as_one(column) && !name.own)) {
            if (m_written[places[0]] == m_written[places[1]]) return unclear(msg("duplicate column %1", m_written[places[0]]));
            return both(places, column);
        }
        if (column == end_to_end_id) header.own_ids = name.own;
        if (column == amount) {
            header.currency = name.currency;
            header.dollar = dollar_at_end(m_written[places[0]]);
            header.bare_dollar = has_bare_dollar(m_written[places[0]]);
            if (uses_dollar_sign(header.currency) && !header.dollar.empty()) header.currency = header.dollar;  // "Amount AUD ($)"
            for (std::size_t i = 0; i < m_names.size(); ++i)
                if (!m_own && !name.paid && i != places[0] && m_names[i].rival) header.rival_amounts.push_back(i);
        }
        if (column == execution_date) header.dates = name.dates;
        if (column == debtor_branch) header.debtor_clearing = name.clearing;
        if (column == creditor_branch) header.creditor_clearing = name.clearing;
        return base::Ok{};
    }

    std::size_t m_line;
    ColumnChoices m_choices;
    std::vector<std::string> m_written;
    std::vector<ColumnName> m_names;
    bool m_own = false, m_ambiguous = false;
};

// Reads a title such as "Debit account: DE24...", in one cell or two. Only unmistakable forms are accepted.
void read_title(const CsvRow& row, CsvHeader& header) {
    for (std::size_t i = 0; i < row.fields.size(); ++i) {
        const std::string cell = base::plain_text(row.fields[i]);
        const std::size_t colon = std::min(cell.find(':'), cell.size());
        std::string value = collapse(cell.substr(std::min(colon + 1, cell.size())));
        for (std::size_t k = i + 1; value.empty() && k < row.fields.size(); ++k) value = collapse(row.fields[k]);
        const ColumnName name = column_named(cell.substr(0, colon));
        const auto digits = std::count_if(value.begin(), value.end(), [](char c) { return c >= '0' && c <= '9'; });
        const bool is_account =
            name.column == debtor_account || (name.column == creditor_account && !name.whose);  // "IBAN: ..." is the sender's own
        if (is_account && digits >= account_digits_least) header.debtor_account = {value, row.line};
        if (name.column == execution_date && name.rank > 2 && digits > 3) header.execution_date = {value, row.line};
        if (header.dollar.empty()) header.dollar = dollar_at_end(cell);
        if (const base::Currency one = name.column == currency ? currency_named(value, true) : currency_in_heading(cell, header.chinese);
            !one.empty()) {
            header.several_currencies = header.several_currencies || (!header.currency.empty() && header.currency != one);
            header.currency = one;
            if (uses_dollar_sign(one) && !has_bare_dollar(name.column == currency ? value : cell)) header.dollar = one;
        }
    }
}

std::optional<CsvRow> next_row(CsvRows rows) {
    while (!rows.done()) {
        auto row = rows.next();
        if (!row) break;
        if (!is_empty(*row)) return *row;
    }
    return std::nullopt;
}

HeaderSearch search_payments_header(TableSource source) {
    return search_header(source, [](const CsvRow& row) {
        const HeaderRow names(row);
        return HeaderFit{names.is_whole(), names.known()};
    });
}

base::Error nothing_found(const HeaderSearch& best) {
    if (best.broken) return *best.broken;
    const Text least = with_mapping_hint(
        msg("the header must include at least creditor_account and amount (or equivalents such as IBAN, Betrag, Montant, 收款账号)"));
    const auto header = best.header ? HeaderRow(*best.header).read(std::nullopt) : Result<CsvHeader>(CsvHeader{});
    if (header && best.known < 2 && !header->has(creditor_account)) {
        const Text none = msg("no header line found in the first %1 lines; %2", header_line_max, least);
        if (!best.first) return error_at(1, none);
        return error_at(best.first->line, msg("unknown column %1; %2", quoted_name(tidy(best.first->fields[0])),
                                              msg("%1 (the line has: %2)", none, row_excerpt(*best.first))));
    }
    if (!header) return header.error();
    const CsvColumn missing = header->has(creditor_account) ? amount : creditor_account;
    const std::string unknown = base::join(header->unused, ", ", [&](std::size_t i) { return quoted_name(header->written[i]); });
    Text what = msg("the column %1 is missing: %2", own_name(missing), meant_by(missing));
    if (!unknown.empty()) what = msg("%1 (not recognised: %2)", what, unknown);
    return error_at(best.header->line, msg("%1; %2", what, least));
}

Result<> read_titles(const std::vector<CsvRow>& above, CsvHeader& header) {
    const base::Currency of_amounts = std::exchange(header.currency, {});
    header.titles = above;
    for (const CsvRow& row : above) {
        for (const std::string& field : row.fields)
            if (mentions_direct_debit(field)) return direct_debit_list(row.line, msg("the title %1", quoted_name(tidy(field))));
        read_title(row, header);
    }
    if (header.several_currencies) header.dollar = {};
    if (of_amounts.empty())
        header.bare_dollar = !header.several_currencies && uses_dollar_sign(header.currency) && header.dollar != header.currency;
    if (!header.bare_dollar && uses_dollar_sign(of_amounts)) header.dollar = of_amounts;
    if (!of_amounts.empty() || header.several_currencies) header.currency = of_amounts;
    return base::Ok{};
}

// Without known names, the separator is the one that splits the most rows, and then gives the most fields that contain no other one.
CsvRows rows_by_shape(TableSource source) {
    if (source.sheet) return CsvRows(*source.sheet);
    std::string_view text = source.text;
    if (const auto said = said_separator(text)) return {text, *said, 2};
    const auto score = [text](char separator) {
        std::pair<std::size_t, std::ptrdiff_t> sum;
        for (const CsvRow& row : first_rows(CsvRows(text, separator))) {
            if (row.fields.size() < 2) continue;
            ++sum.first;
            sum.second +=
                std::ranges::count_if(row.fields, [](const std::string& field) { return field.find_first_of("\t;|") == field.npos; });
        }
        return sum;
    };
    return {text, std::max({'\t', ';', '|', ','}, [&](char a, char b) { return score(a) < score(b); })};
}

// Reports the rows that a mapping leaves out, and rejects the file if one of them looks like a payment.
Result<> report_skipped(const std::vector<CsvRow>& first, const Readings& readings, CsvHeader& header) {
    const bool by_name = std::ranges::count(readings.columns, std::size_t{0}, &MappedColumn::position) > 0;
    for (const CsvRow& row : first) {
        if (row.line > header.line) break;
        if (resembles_payment(row, header.at[creditor_account].front(), header.at[amount].front()))
            return error_at(row.line, msg("\"%1\" looks like a payment, but would be skipped as a header or title; correct the header line "
                                          "of the mapping, or delete this line",
                                          row_excerpt(row)));
        if (row.line < header.line)
            header.remarks.push_back(msg("skipped line %1, which is not a payment: \"%2\"", row.line, row_excerpt(row)));
        else if (!by_name)
            header.remarks.push_back(msg("line %1 is read as the header: \"%2\"", row.line, row_excerpt(row)));
    }
    return base::Ok{};
}

Result<CsvHeader> read_names(HeaderRow names, const CsvRows& below, bool* ambiguous) {
    auto header = names.read(next_row(below));
    if (ambiguous) *ambiguous = names.is_ambiguous();
    return header;
}

Result<CsvTable> find_mapped_table(CsvRows rows, const Readings& readings, bool* ambiguous) {
    const std::vector<CsvRow> first = first_rows(rows);
    if (first.empty()) {
        const auto row = rows.next();
        return row ? too_wide(1) : row.error();
    }
    const auto line = find_header_line(first, readings);
    if (!line) return line.error();
    const bool absent = *line == 0;
    const auto top = absent ? first.begin() : std::ranges::find(first, *line, &CsvRow::line);
    if (top == first.end()) return error_at(*line, msg("cannot be the header, because it is empty or missing"));
    CsvRow names = *top;
    if (absent) names.fields.assign(names.fields.size(), {});
    // Tab-separated rows may end with their last filled cell, and a title may stand in for the header.
    if ((absent && rows.separator() == '\t') || names.fields.size() == 1)
        for (CsvRows all = rows; !all.done();) {
            const auto row = all.next();
            if (!row) return row.error();
            names.fields.resize(std::clamp(row->fields.size(), names.fields.size(), table_columns_max));
        }
    const auto choices = choose_columns(readings.columns, names);
    if (ambiguous) *ambiguous = !choices;
    if (!choices) return choices.error();
    for (bool passed = absent; !passed;) passed = rows.next()->line == *line;
    auto header = read_names(HeaderRow(names, *choices), rows, ambiguous);
    if (!header) return header.error();
    for (const CsvColumn column : {creditor_account, amount})
        if (!header->has(column)) return error_at(names.line, msg("no column is mapped to %1 (%2)", own_name(column), meant_by(column)));
    const std::size_t after_amount = header->at[amount].front() + 1;
    for (std::size_t i = 0; i < names.fields.size(); ++i) {
        if (!header->written[i].empty() ||
            (!absent && (top->source ? top->source->cells : top->fields.size()) > 1 && !choices->contains(i)))
            continue;
        header->written[i] = "#" + std::to_string(i + 1);
        if (!HeaderRow::is_used(*header, i)) header->unused.push_back(i);
        if (i == after_amount) header->cents_may_follow = !choices->contains(i);
    }
    header->absent = absent;
    if (absent)
        header->remarks.push_back(msg("the file has no header; line %1 is read as a payment", names.line));
    else if (auto reported = report_skipped(first, readings, *header); !reported)
        return reported.error();
    if (auto read = read_titles({first.begin(), top}, *header); !read) return read.error();
    if (!absent && (top->source ? top->source->cells : top->fields.size()) == 1) header->titles.push_back(*top);
    return CsvTable{std::move(*header), rows};
}

}  // namespace

std::string CsvHeader::name_of(CsvColumn column) const {
    return has(column) ? fitted(written[at[column].front()], 60) : std::string(own_name(column));
}

bool has_known_header(TableSource source) { return search_payments_header(source).whole; }

TableSample sample_of(TableSource source, const CsvTable* table) {
    std::string_view text = source.text;
    const std::size_t line = said_separator(text) ? 2 : 1;
    TableSample sample;
    for (CsvRow& row : first_rows(table && !source.sheet ? CsvRows(text, table->rows.separator(), line) : rows_by_shape(source))) {
        for (std::string& field : row.fields) field = tidy(fitted(field, 1000));
        sample.rows.push_back({row.line, std::move(row.fields)});
    }
    if (!table) return sample;
    const CsvHeader& header = table->header;
    sample.header_line = header.absent ? 0 : header.line;
    sample.fields.resize(header.written.size());
    for (int column = 0; column < csv_columns; ++column) {
        const CsvColumn field = column == debtor_branch     ? debtor_bic
                                : column == creditor_branch ? creditor_bic
                                : column > charge_bearer    ? creditor_name
                                                            : static_cast<CsvColumn>(column);
        for (const std::size_t at : header.at[static_cast<std::size_t>(column)]) sample.fields[at] = own_name(field);
    }
    return sample;
}

Text with_mapping_hint(const Text& problem) { return msg("%1; %2", problem, msg("otherwise, map the columns with --map")); }

Result<CsvTable> find_table(TableSource source, const Readings& readings, bool* ambiguous) {
    if (readings.maps_columns()) {
        auto table = find_mapped_table(rows_by_shape(source), readings, ambiguous);
        if (table || !search_payments_header(source).wide) return table;
    }
    const HeaderSearch best = search_payments_header(source);
    if (!best.whole) return nothing_found(best);
    auto header = read_names(HeaderRow(*best.header), *best.rows, ambiguous);
    if (!header) return header.error();
    if (auto read = read_titles(best.above, *header); !read) return read.error();
    return CsvTable{std::move(*header), *best.rows};
}

}  // namespace indoubt::workload
